// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a parameter of an {@link Idempotent} method as a part of the key, or selects properties of the parameter as
 * parts. Several marked parameters form a composite key, in the order of their declaration. Unlike
 * {@link Idempotent#key()}, this annotation does not need the compiler option {@code -parameters}.
 *
 * <pre>{@code
 * Receipt book(@IdempotencyKey String provider, @IdempotencyKey("id") Payment payment)
 * Receipt refund(@IdempotencyKey({"order.number", "sequence"}) Refund refund)
 * }</pre>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface IdempotencyKey {

    /**
     * Lists the properties of the parameter that form the key, in order. Write each property as a path such as
     * {@code "order.number"}: an expression of {@link Idempotent#key()} without the parameter's name. A property that
     * the declared type does not have fails deployment.
     *
     * @return the paths. The default is none, which makes the parameter itself the key part
     */
    String[] value() default {};

    /**
     * Compares the parts as strings, so that 42 and "42" are the same key. This equals <code>#{text(...)}</code> in
     * {@link Idempotent#key()}. To apply the option to only one of several paths, write that path as
     * {@code "text(id)"}.
     *
     * @return false by default: a number and a string are different keys
     */
    boolean text() default false;

    /**
     * Allows the parts to be null or blank. This equals <code>#{optional(...)}</code> in {@link Idempotent#key()}. To
     * apply the option to only one of several paths, write that path as {@code "optional(truck)"}.
     *
     * @return false by default: a null or blank part rejects the call
     */
    boolean optional() default false;

    /**
     * Allows the parts to be longer than 255 characters. This equals <code>#{anyLength(...)}</code> in
     * {@link Idempotent#key()}.
     *
     * @return false by default: a string of more than 255 characters rejects the call
     */
    boolean anyLength() default false;
}
