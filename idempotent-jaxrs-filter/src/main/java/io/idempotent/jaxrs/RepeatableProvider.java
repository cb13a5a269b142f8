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
 * resource method has run in the request. That holds for a provider that only logs, or that decides by the caller's
 * roles. It does not hold for a provider that reads a flag which the method sets: declaring such a provider lets
 * retries reveal what it hides.
 *
 * <p>If all providers of a method are declared, a duplicate from another caller gets the response as they filter it for
 * that caller, and the library need not store the response that was sent. Without the declaration, such a duplicate
 * gets a response only if it equals the one that was sent. Both statements assume {@code idempotent.defaults=1.2}.
 * Below that level, another caller can get a {@code Response} as it was filtered for the first caller.
 *
 * <p>On the class of an entity, the annotation makes this promise for the entity's getters. Subclasses do not inherit
 * the annotation. To declare a class that you cannot annotate, list it in {@code idempotent.http.repeatable-providers}.
 *
 * @since 1.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RepeatableProvider {}
