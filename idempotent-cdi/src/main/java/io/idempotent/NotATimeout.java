// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that an exception leaves no work running, although its class looks like a timeout.
 *
 * <pre>{@code
 * @NotATimeout
 * public class OfferTimeoutException extends Exception {} // The customer has answered too late.
 * }</pre>
 *
 * <p>After a timeout, the key of a method without a transaction stays locked until its lease expires, because a remote
 * system may still be working. The library cannot know the exceptions of every client, so it takes any exception with
 * "timeout", "timed out" or "deadline exceeded" in the name of its class or a superclass for one. An exception with this
 * annotation releases the key at once instead.
 *
 * <p>The annotation covers the class and its superclasses. The exception's causes, and the names of its subclasses, are
 * still examined.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface NotATimeout {}
