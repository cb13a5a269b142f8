// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.key;

import java.lang.reflect.Field;

/** Something in a call's arguments that can make different calls equal. {@link CollisionWarnings} decides when to warn. */
public sealed interface CollisionRisk {
    /** Every value in the key is the default of a primitive type. */
    record OnlyDefaults() implements CollisionRisk {}

    /** A number in the key is 0, and its type cannot express that it was never set. */
    record Zero(String part) implements CollisionRisk {}

    /** A part of the key is what senders make of a missing id. */
    record Placeholder(String part) implements CollisionRisk {}

    /** A map or collection in the payload has a field of its own, which stored fingerprints omit. */
    record OmittedField(Field field) implements CollisionRisk {}

    /** An unset protobuf field counts as its default value, as it does in stored records. */
    record UnsetField(String part) implements CollisionRisk {}

    /**
     * A value's canonical form omits its type.
     *
     * @param layout a hash that is the same for types whose values can have one form
     */
    record OmittedType(String position, long layout, String type) implements CollisionRisk {
        static OmittedType of(String position, Enum<?> constant) {
            return new OmittedType(
                    position,
                    constant.name().hashCode(),
                    constant.getDeclaringClass().getName());
        }
    }
}
