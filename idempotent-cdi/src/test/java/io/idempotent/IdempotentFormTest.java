// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class IdempotentFormTest {
    private final IdempotentForm form = new IdempotentForm();

    @Test
    void renderedId_isNewForEachRequest_andIsNeverAKey() {
        String rendered = form.getHiddenField();

        assertThat(form.getHiddenField()).isEqualTo(rendered).isNotEqualTo(new IdempotentForm().getHiddenField());
        assertThatIllegalStateException().isThrownBy(form::submittedId).withMessageContaining("h:inputHidden");
    }

    @Test
    void newId_isAUuid_thatTheBrowsersScriptRecognizes() throws IOException {
        try (InputStream script = getClass().getResourceAsStream("/META-INF/resources/idempotent/form.js")) {
            String source = new String(script.readAllBytes(), StandardCharsets.UTF_8);
            String anyId = source.replaceFirst("(?s).*ANY_ID = /(.*?)/;.*", "$1");
            String placeholder = source.replaceFirst("(?s).*PLACEHOLDER = /(.*?)/;.*", "$1");

            assertThat(form.getHiddenField()).containsPattern(anyId).doesNotContainPattern(placeholder);
            assertThat(FormId.PLACEHOLDER.create()).containsPattern(anyId).containsPattern(placeholder);
            assertThat(UUID.randomUUID().toString()).doesNotContainPattern(anyId);
            assertThat(UUID.fromString(form.getHiddenField())).hasToString(form.getHiddenField());
        }
    }

    @Test
    void submittedId_isRenderedAgain_untilItIsRenewed() {
        String id = new IdempotentForm().getHiddenField();
        form.setHiddenField(id);
        assertThat(form.getHiddenField()).isEqualTo(id);

        form.renew();
        assertThat(form.getHiddenField()).isNotEqualTo(id);
        assertThat(form.submittedId()).isEqualTo(id);
    }

    @ParameterizedTest
    @NullAndEmptySource
    @ValueSource(strings = {" ", "\"><b>", "${idempotentForm.hiddenField}"})
    void invalidValue_isNeitherAKeyNorRendered(String value) {
        form.setHiddenField(value);

        assertThatIllegalStateException().isThrownBy(form::submittedId);
        assertThat(form.getHiddenField()).matches("[0-9a-f-]{36}");
    }
}
