// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Field;

/**
 * A reason, found in a call's arguments, why a different call could be mistaken for a duplicate of this call.
 * {@link CollisionWarnings} decides when to warn about such a risk.
 */
sealed interface CollisionRisk {
    /**
     * The risk that the key was never filled in: each of its values is the default of a primitive type, such as 0 or
     * false.
     */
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
     * The key or payload reads a protobuf field that is not set. The library cannot tell that field from one that is
     * set to its default value. This must stay so, because the digests and fingerprints of existing records were
     * computed that way.
     */
    record UnsetField(String part) implements CollisionRisk {}

    /**
     * The class of a value is left out when the value is hashed. Instances of two different classes with equal contents
     * therefore count as the same value.
     *
     * @param layout a hash of the value's structure, such as its field names; only classes with the same hash can be
     *     confused
     * @param isKey true for a value in the key, and false for one in the payload
     */
    record OmittedType(String position, long layout, String type, boolean isKey) implements CollisionRisk {
        static OmittedType of(String position, Enum<?> constant, boolean isKey) {
            return new OmittedType(
                    position,
                    constant.name().hashCode(),
                    constant.getDeclaringClass().getName(),
                    isKey);
        }
    }
}
