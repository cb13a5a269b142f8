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
 * <p>If all providers of a method are declared, a duplicate from another caller gets the response as they filter it for
 * that caller, and the library need not store the response that was sent. Without the declaration, such a duplicate gets
 * a response only if it equals the one that was sent. Both statements assume {@code idempotent.defaults=1.2}. Below that
 * level, another caller can get a {@code Response} as it was filtered for the first caller.
 *
 * <p>On the class of an entity, the annotation declares the same of its getters. Subclasses do not inherit it. For a class of a library, set {@code idempotent.http.repeatable-providers}.
 *
 * @since 1.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RepeatableProvider {}
