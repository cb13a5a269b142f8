// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.keys;

import java.sql.Timestamp;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.KeyReusedException;
import io.idempotent.calls.StoreKind;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Everyday types as keys, payloads and results of intercepted methods. */
class OrdinaryArgumentsTest {
    private static StoreKind.Deployed on;
    private static Desk desk;

    record EventId(String account, long sequence) {}

    static final class Subscription {
        private final Set<String> topics;

        Subscription(String... topics) {
            this.topics = new LinkedHashSet<>(List.of(topics));
        }

        public Set<String> getTopics() {
            return topics;
        }
    }

    sealed interface Command {}

    record Lock(String card) implements Command {}

    record Unlock(String card) implements Command {}

    @ApplicationScoped
    @Transactional
    static class Desk {
        @Idempotent(key = "#{id}", payload = "#{subscription}")
        Map<String, Object> subscribe(EventId id, Subscription subscription) {
            return Map.of("id", UUID.randomUUID(), "at", new Timestamp(5));
        }

        @Idempotent(key = "#{id}", payload = "#{command}")
        void apply(EventId id, Command command) {}
    }

    @BeforeAll
    static void deploy() {
        on = StoreKind.SQL.deploy(Map.of("idempotent.suppress-checks", "*:320"), Desk.class);
        desk = on.bean(Desk.class);
    }

    @AfterAll
    static void stop() {
        on.close();
    }

    @Test
    void retryIsReplayed_nextEventRuns_otherPayloadIsRejected() {
        Map<String, Object> first = desk.subscribe(new EventId("A", 1), new Subscription("a", "b"));

        assertThat(first)
                .isEqualTo(desk.subscribe(new EventId("A", 1), new Subscription("b", "a")))
                .isNotEqualTo(desk.subscribe(new EventId("A", 2), new Subscription("a", "b")));
        assertThatThrownBy(() -> desk.subscribe(new EventId("A", 1), new Subscription("a")))
                .isInstanceOf(KeyReusedException.class);
    }

    @Test
    void unsetNumber_isWarnedOfOnce() {
        try (LogBook log = LogBook.open()) {
            for (Command command : List.of(new Unlock("C"), new Lock("C"), new Lock("C"))) {
                desk.apply(new EventId("A", 0), command);
            }
            assertThat(log.warnings()).map(warning -> warning.split(" ", 2)[0]).containsExactly("IDEMPOTENT-181");
        }
    }
}
