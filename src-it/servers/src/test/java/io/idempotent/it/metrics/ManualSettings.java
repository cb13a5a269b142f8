// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.metrics;

import java.io.IOException;

import io.idempotent.testing.Page;

/** Reads the tests' settings from the manual, so that a wrong page fails a test. */
final class ManualSettings {
    private ManualSettings() {}

    static String microProfileMetrics() throws IOException {
        return findBlock("operations/monitoring.md", "properties", "microprofile-metrics");
    }

    static String findBlock(String page, String language, String text) throws IOException {
        return Page.of(page).blocks(language).stream()
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow();
    }
}
