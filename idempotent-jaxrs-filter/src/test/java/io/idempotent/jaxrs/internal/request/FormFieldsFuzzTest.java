// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.idempotent.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/** Forms, queries and paths: another spelling and an ignored field change nothing, and any other field does. */
class FormFieldsFuzzTest extends FuzzTarget {
    private static Optional<String> canonical(String form) {
        return FormFields.canonical(
                new TextCursor(form), StandardCharsets.UTF_8, Set.of("sentAt"), CanonicalForm.WHOLE);
    }

    @Override
    protected List<byte[]> seeds() {
        return Stream.of("name=caf%C3%A9+x&amount=1&amount=2&flag&sentAt=1", "orders/a%20b;v=1,2/7")
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    @Override
    protected int mutations() {
        return 2_000;
    }

    /** Each malformed escape costs an exception, and each character of a path may be a piece of its own. */
    @Override
    protected long maxAllocation() {
        return 128L * 1024 * 1024;
    }

    @Override
    protected void check(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        FormFields.canonicalPath(text)
                .ifPresent(path -> assertThat(FormFields.canonicalPath(text + "%41"))
                        .isEqualTo(FormFields.canonicalPath(text + "A")));
        canonical(text).ifPresent(form -> {
            assertThat(canonical("sentAt=2&&" + text.replaceAll("(?<!%)\\+", "%20")))
                    .hasValue(form);
            assertThat(canonical(text + "&other=").orElseThrow()).isNotEqualTo(form);
        });
    }
}
