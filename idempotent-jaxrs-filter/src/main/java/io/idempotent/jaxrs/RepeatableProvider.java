// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that a response filter, writer interceptor, writer or serializer hides the same data whether or not the
 * resource method has run in the request. That holds for one that only logs, or that decides by the caller's roles. It
 * does not hold for one that follows a flag which the method sets: declaring that one lets retries reveal what it hides.
 *
 * <p>Without the declaration, a provider that can change the body and reads more than request, response and constants
 * is <em>opaque</em>, and can cost a duplicate its replay. The annotation also applies to an entity whose getters read
 * such state. Subclasses do not inherit it. For a class of a library, set {@code idempotent.http.repeatable-providers}.
 *
 * @since 1.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RepeatableProvider {}
