// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;

/** Hides the beans that the server tests have on the same class path. They need an application server. */
final class WithoutScenarios implements Extension {
    void veto(@Observes ProcessAnnotatedType<?> type) {
        if (type.getAnnotatedType().getJavaClass().getName().startsWith("io.idempotent.it.scenarios.")) {
            type.veto();
        }
    }
}
