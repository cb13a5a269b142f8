// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.net.URLEncoder;
import java.util.Set;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class LongFormFieldsTest {
    /** The filler moves the end of the first piece through every position of the repeated text. */
    @ParameterizedTest
    @ValueSource(strings = {"\u20ac", "\u20acx", "\ud83d\ude00 %"})
    void valueThatIsDecodedInPieces_hasTheFormOfTheWholeValue(String repeated) {
        for (int filler = 0; filler < 20; filler++) {
            String value = "x".repeat(filler) + repeated.repeat(3000);
            String form = "a=" + URLEncoder.encode(value, UTF_8);
            String framed = "=" + value.length() + ":" + value;

            assertThat(FormFields.canonical(new TextCursor(form), UTF_8, Set.of(), CanonicalForm.WHOLE))
                    .hasValue("&1:a" + framed);
            assertThat(FormFields.canonical(new TextCursor(form), UTF_8, Set.of(), CanonicalForm.CONDENSED))
                    .hasValue("&1:a#" + new String(CanonicalForm.hash(framed), ISO_8859_1));
        }
    }
}
