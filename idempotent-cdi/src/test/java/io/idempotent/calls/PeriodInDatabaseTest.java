// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.testing.Application;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A job reuses one row. It claims the row in a caller's transaction, and reserves it otherwise. */
@OnDatabases({TestDatabase.H2, TestDatabase.POSTGRESQL, TestDatabase.MARIADB, TestDatabase.HSQLDB})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PeriodInDatabaseTest {

    private static final long SPACING = Duration.ofHours(1).minusSeconds(15).toMillis();

    @Parameter
    TestDatabase database;

    private Application application;

    @ApplicationScoped
    static class Jobs {
        @Inject
        Ledger ledger;

        @Inject
        Steps steps;

        @Transactional
        @Idempotent(key = "#{job}", period = "PT1H")
        public void hourly(String job) throws Exception {
            ledger.add(job);
            steps.take(job);
        }

        @Transactional
        @Idempotent(key = "#{job}", period = "PT1S")
        public void everySecond(String job) throws Exception {
            ledger.add(job);
            steps.take(job);
        }

        @Transactional(rollbackOn = Exception.class)
        public void inTransaction(Steps.Step call) throws Exception {
            call.take();
        }
    }

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void start() {
        application = Application.start(
                database, Map.of("idempotent.datasource", "default"), Jobs.class, Ledger.class, Steps.class);
        application.execute(Ledger.table(database));
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void stop() {
        application.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void timersThatFireTogether_runOncePerPeriod_withoutErrors(boolean claims) throws Exception {
        String job = UUID.randomUUID().toString();
        String row = " WHERE key_text = '" + job + "'";
        CyclicBarrier moment = new CyclicBarrier(2);
        Steps.Step timer = timer(claims, () -> {
            moment.await(1, TimeUnit.MINUTES);
            jobs().hourly(job);
        });
        try (OtherThread other = new OtherThread()) {
            for (int period = 1; period <= 20; period++) {
                Future<?> second = other.begins(() -> {
                    timer.take();
                    return "done";
                });
                timer.take();
                second.get(1, TimeUnit.MINUTES);

                assertThat(rows(job)).isEqualTo(period);
                assertThat(application.number("SELECT expires_at - reserved_at FROM idempotency_reservation" + row))
                        .as("a dialect's margin leaves some of the tolerance")
                        .isBetween(SPACING, SPACING + 10_000);
                application.execute("UPDATE idempotency_reservation SET expires_at = reserved_at - 1" + row);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void runLongerThanThePeriod_isNotOverlapped_andTheNextIsDueAtItsEnd(boolean claims) throws Exception {
        String job = UUID.randomUUID().toString();
        Steps steps = application.bean(Steps.class);
        Steps.Step call = () -> jobs().everySecond(job);
        call.take();
        application.execute(
                "UPDATE idempotency_reservation SET expires_at = reserved_at - 1 WHERE key_text = '" + job + "'");
        steps.on(job, () -> {
            steps.clear(job);
            Thread.sleep(1000);
            try (OtherThread other = new OtherThread()) {
                other.runs(timer(claims, call)::take);
            }
        });

        timer(claims, call).take();
        assertThat(rows(job)).isEqualTo(2);

        Thread.sleep(5);
        timer(claims, call).take();
        assertThat(rows(job)).isEqualTo(3);
    }

    private Steps.Step timer(boolean claims, Steps.Step call) {
        return claims ? () -> jobs().inTransaction(call) : call;
    }

    private Jobs jobs() {
        return application.bean(Jobs.class);
    }

    private long rows(String job) throws Exception {
        return application.bean(Ledger.class).rows(job);
    }
}
