// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParser;

import io.idempotent.spi.Bytes;

/**
 * Compares two bodies without regard to the order of JSON members and elements. A map or a set that is read from the
 * record can have another order than the one that the method returned, although nothing is hidden or revealed.
 */
final class JsonOrder {
    private JsonOrder() {}

    static boolean areEqualInAnyOrder(Bytes first, Bytes second) {
        return first.equals(second)
                || (first.length() == second.length() && sorted(first).equals(sorted(second)));
    }

    /** Returns a form of the body that is equal for every order. A body that is not one JSON value is returned as it is. */
    private static Bytes sorted(Bytes body) {
        try (JsonParser parser = Replay.JSON.createParser(new ByteArrayInputStream(body.toArray()))) {
            parser.next();
            JsonValue value = parser.getValue();
            return parser.hasNext() ? body : Bytes.of(toSortedText(value).getBytes(StandardCharsets.UTF_8));
        } catch (RuntimeException noJson) {
            return body;
        }
    }

    private static String toSortedText(JsonValue value) {
        if (value instanceof JsonObject object) {
            return object.entrySet().stream()
                    .map(member -> Replay.JSON.createValue(member.getKey()) + ":" + toSortedText(member.getValue()))
                    .sorted()
                    .collect(Collectors.joining(",", "{", "}"));
        }
        return value instanceof JsonArray array
                ? array.stream().map(JsonOrder::toSortedText).sorted().collect(Collectors.joining(",", "[", "]"))
                : value.toString();
    }
}
