// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.List;

import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class WarningsTest {
    private static final String SETTING = "idempotent.suppress-checks";

    private final LogBook log = LogBook.open();
    private final Warnings warnings = new Warnings("pay", List.of("shop.Shop$Desk"));

    @AfterEach
    void close() {
        System.clearProperty(SETTING);
        log.close();
    }

    @Test
    void mistakeIsLoggedOnce_andEachIncident() {
        for (int call = 0; call < 2; call++) {
            warnings.once(Message.PLACEHOLDER_KEY, "mistake");
            warnings.each(Message.FAILURE_WOULD_COMMIT, "incident " + call);
        }

        String page = Message.FAILURE_WOULD_COMMIT.page().orElseThrow();
        assertThat(log.warnings())
                .containsExactly(
                        "IDEMPOTENT-181 operation 'pay': mistake",
                        "IDEMPOTENT-171 operation 'pay': incident 0. See " + page,
                        "IDEMPOTENT-171 operation 'pay': incident 1. See " + page);
    }

    @ParameterizedTest
    @CsvSource({"pay:171, 0", "shop.Shop.Desk:171, 0", "*:171, 0", "pay:172, 1", "refund:171, 1", "malformed, 1"})
    void isSuppressedByOperationOrClassOrEverywhere(String entry, int expected) {
        System.setProperty(SETTING, entry);

        warnings.each(Message.FAILURE_WOULD_COMMIT, "incident");

        assertThat(log.warnings()).hasSize(expected);
    }
}
