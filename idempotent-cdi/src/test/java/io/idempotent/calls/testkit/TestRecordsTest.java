// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.testkit;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import jakarta.enterprise.context.Dependent;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.testing.Application;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import io.idempotent.testkit.TestRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import static org.assertj.core.api.Assertions.assertThat;

/** The test kit deletes and ages the records in a database. */
@OnDatabases
class TestRecordsTest {
    @Parameter
    TestDatabase database;

    @Test
    void records_areForgotten_andExpire() {
        try (Application application =
                Application.start(database, Map.of("idempotent.datasource", "default"), Desk.class)) {
            Desk desk = application.bean(Desk.class);
            Supplier<List<Integer>> both = () -> List.of(desk.book("ä"), desk.book("Ä"));
            assertThat(both.get()).containsExactly(1, 2);
            TestRecords.forget("book", "ä");
            assertThat(both.get()).containsExactly(3, 2);
            TestRecords.letPass(Duration.ofDays(29));
            assertThat(both.get()).containsExactly(3, 2);
            TestRecords.letPass(Duration.ofDays(1).plusSeconds(10));
            assertThat(both.get()).containsExactly(4, 5);
            TestRecords.forgetAll();
            assertThat(both.get()).containsExactly(6, 7);
        }
    }

    @Test
    void job_runsAgain_afterItsPeriodOrIfForgotten() {
        try (Application application =
                Application.start(database, Map.of("idempotent.datasource", "default"), Desk.class)) {
            Desk desk = application.bean(Desk.class);
            desk.close();
            desk.close();
            assertThat(desk.runs).hasValue(1);
            TestRecords.letPass(Duration.ofHours(12));
            desk.close();
            assertThat(desk.runs).hasValue(2);
            TestRecords.forget("close");
            desk.close();
            assertThat(desk.runs).hasValue(3);
        }
    }

    @Dependent
    static class Desk {
        final AtomicInteger runs = new AtomicInteger();

        @Transactional
        @Idempotent(name = "book", key = "#{id}", retention = "30d")
        public int book(String id) {
            return runs.incrementAndGet();
        }

        @Transactional
        @Idempotent(name = "close", period = "12h")
        public void close() {
            runs.incrementAndGet();
        }
    }
}
