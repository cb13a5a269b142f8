// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.key;

import java.lang.reflect.Field;

/**
 * Describes a property of a call's arguments that could make a different call count as its duplicate.
 * {@link CollisionWarnings} decides when to warn about it.
 */
public sealed interface CollisionRisk {
    /** Every value in the key is the default of a primitive type. */
    record OnlyDefaults() implements CollisionRisk {}

    /** A number in the key is 0 and may be a field that was never set, because a primitive type cannot be null. */
    record Zero(String part) implements CollisionRisk {}

    /** A part of the key is a typical placeholder for a missing id, such as "null" or the nil UUID. */
    record Placeholder(String part) implements CollisionRisk {}

    /**
     * A map or collection class in the payload declares an additional field. The fingerprint covers only the elements,
     * and ignores that field.
     */
    record OmittedField(Field field) implements CollisionRisk {}

    /**
     * The key or payload reads an unset protobuf field. It counts as its default value, because existing records were
     * stored that way.
     */
    record UnsetField(String part) implements CollisionRisk {}

    /**
     * The canonical form of a value omits its class, so equal values of two classes cannot be distinguished.
     *
     * @param layout a hash of the value's structure, which is the same for classes whose values can have the same form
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
