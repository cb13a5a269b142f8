// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.io.StringWriter;
import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What an observer persists during the commit is lost, unless it flushes the persistence context itself. */
class LateObserverTest {
    record Paid(String order) {}

    interface OwnManager extends EntityManager {}

    @ApplicationScoped
    static class Observers {
        Optional<EntityManager> entities = Optional.empty();
        Optional<OwnManager> own = Optional.empty();

        @Transactional
        @Idempotent(key = "#{paid.order}")
        void flushesAWriter(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Paid paid) {
            new StringWriter().flush();
        }

        @Transactional
        @Idempotent(key = "#{paid.order}")
        void flushesJpa(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Paid paid) {
            entities.ifPresent(EntityManager::flush);
        }

        @Transactional
        @Idempotent(key = "#{paid.order}")
        void flushesASubtype(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Paid paid) {
            own.orElseThrow().flush();
        }
    }

    @Test
    void onlyAFlushOfJpa_endsTheWarning() {
        assertThat(Refusal.warnings(Refusal.MEMORY, Observers.class))
                .filteredOn(text -> text.contains("383"))
                .singleElement()
                .asString()
                .contains("#flushesAWriter");
    }
}
