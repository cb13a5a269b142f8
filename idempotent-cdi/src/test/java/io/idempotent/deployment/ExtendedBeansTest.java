// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.util.UUID;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Inject;

import io.idempotent.Idempotent;
import io.idempotent.testing.Application;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A bean that extends a bean inherits its operation. */
class ExtendedBeansTest {
    @Test
    void beansThatAreBothInUse_failDeployment() {
        for (Class<?>[] beans : new Class<?>[][] {
            {Mailer.class, Texter.class}, {Texter.class, Mailer.class}, {Numbers.class, Texts.class, Inbox.class}
        }) {
            assertThatThrownBy(() -> Application.start(Refusal.MEMORY, beans).close())
                    .hasStackTraceContaining("IDEMPOTENT-109")
                    .hasStackTraceContaining("is one operation in the beans");
        }
    }

    @Test
    void alternatives_shareTheRecordsOfTheirBean() {
        try (LogBook log = LogBook.open();
                Application application = Application.start(Refusal.MEMORY, Fax.class, Letter.class, Mailer.class)) {
            assertThat(application.bean(Mailer.class).confirm("1"))
                    .isEqualTo(application.bean(Fax.class).confirm("1"));
            assertThat(log.warnings()).noneMatch(warning -> warning.contains("IDEMPOTENT-109"));
        }
    }

    @Test
    void onlyOneInjected_deploysWithAWarning() {
        try (LogBook log = LogBook.open();
                Application application = Application.start(Refusal.MEMORY, Texter.class, Mailer.class, Shop.class)) {
            assertThat(application.bean(Shop.class).texter.confirm("1"))
                    .isEqualTo(application.bean(Mailer.class).confirm("1"));
            assertThat(log.warnings()).anyMatch(warning -> warning.contains("IDEMPOTENT-109"));
        }
    }

    @ApplicationScoped
    static class Mailer {
        @Idempotent(key = "#{order}")
        UUID confirm(String order) {
            return UUID.randomUUID();
        }
    }

    @Typed(Texter.class)
    static class Texter extends Mailer {}

    @Alternative
    @Priority(1)
    static class Fax extends Mailer {}

    @Alternative
    @Priority(2)
    static class Letter extends Mailer {}

    @Dependent
    static class Shop {
        @Inject
        Texter texter;
    }

    @Dependent
    static class Inbox<T> {
        @Idempotent(name = "take", key = "#{id}")
        void take(String id, T event) {}
    }

    @Alternative
    @Priority(1)
    static class Numbers extends Inbox<Integer> {}

    @Alternative
    @Priority(1)
    static class Texts extends Inbox<String> {}
}
