// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.Idempotent;
import io.idempotent.KeyInvalidException;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A program that loses no work deploys, even if it resembles one that does. */
class HarmlessProgramsTest {
    interface Letter {}

    enum Greeting implements Letter {
        WELCOME,
        BIRTHDAY
    }

    record Reminder(String invoice, int level) implements Letter {}

    @ApplicationScoped
    static class Mailer {
        @Idempotent(key = {"#{customer}", "#{letter}"})
        String send(String customer, Letter letter) {
            return UUID.randomUUID().toString();
        }
    }

    @Test
    void keyOfAnInterfaceType_deploys_andOnlyAnUnusableValueIsRejected() {
        try (Application application = Application.start(Refusal.MEMORY, Mailer.class)) {
            Mailer mailer = application.bean(Mailer.class);

            assertThat(mailer.send("ann", Greeting.WELCOME))
                    .isEqualTo(mailer.send("ann", Greeting.WELCOME))
                    .isNotEqualTo(mailer.send("ann", Greeting.BIRTHDAY));
            assertThatThrownBy(() -> mailer.send("ann", new Reminder("I-7", 1)))
                    .isInstanceOf(KeyInvalidException.class);
        }
    }
}
