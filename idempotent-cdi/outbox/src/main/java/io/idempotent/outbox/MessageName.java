// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names a type of message. A stored message finds its handler by that name, which is otherwise {@link Class#getName()}.
 * So if you rename or move the class while messages are pending, give it its earlier name with this annotation.
 *
 * @since 3.0.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface MessageName {
    /**
     * Returns the name.
     *
     * @return 1 to 255 characters
     */
    String value();
}
