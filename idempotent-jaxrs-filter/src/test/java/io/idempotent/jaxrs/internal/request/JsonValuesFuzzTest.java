// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import jakarta.json.JsonReader;
import jakarta.json.spi.JsonProvider;

import io.idempotent.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/** What has a canonical form is JSON to another parser, and keeps that form when the other one writes it. */
class JsonValuesFuzzTest extends FuzzTarget {
    private final JsonProvider json = JsonProvider.provider();

    private static Optional<String> canonical(String text, Set<String> ignored) {
        return JsonValues.canonical(new TextCursor(text), ignored, CanonicalForm.WHOLE);
    }

    @Override
    protected List<byte[]> seeds() {
        return Stream.of(
                        "{\"b\":[1,-2.50,3e-7,true,null],\"a\":{\"c\":\"\\u00e9\\n\\\"\"},\"d\":false}",
                        " [[{}],[],\"\", 0.0E+10] ",
                        "12")
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    @Override
    protected void check(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        Optional<String> canonical = canonical(text, Set.of());
        Optional<String> reduced = canonical(text, Set.of("a.c", "d"));
        if (canonical.isEmpty()) {
            return;
        }
        assertThat(reduced.orElseThrow().length())
                .isLessThanOrEqualTo(canonical.get().length());
        // The other parser limits the length of numbers and exponents.
        if (text.length() < 1_000 && !text.matches("(?s).*[eE][+-]?\\d{9}.*")) {
            try (JsonReader reader = json.createReader(new StringReader(text))) {
                assertThat(canonical(reader.readValue().toString(), Set.of())).isEqualTo(canonical);
            }
        }
    }
}
