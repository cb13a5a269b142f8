// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;
import java.util.concurrent.Future;

import io.idempotent.TransactionLostException;
import io.idempotent.calls.BookingService;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.Receipt;
import io.idempotent.calls.Steps;
import io.idempotent.calls.jobs.ScheduledJobsTest.Jobs;
import io.idempotent.calls.transactions.JoinedCallsTest.Facade;
import io.idempotent.testing.Application;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Calls that join their caller's transaction, with the portable dialect. */
@OnDatabases({TestDatabase.DERBY, TestDatabase.HSQLDB, TestDatabase.H2_ORACLE})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PortableCallsTest {

    @Parameter
    TestDatabase database;

    private Application application;
    private Facade facade;
    private Ledger ledger;

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void start() {
        application = Application.start(
                database,
                Map.of("idempotent.datasource", "default"),
                Facade.class,
                Jobs.class,
                BookingService.class,
                Ledger.class,
                Steps.class);
        application.execute(Ledger.table(database));
        facade = application.bean(Facade.class);
        ledger = application.bean(Ledger.class);
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void stop() {
        application.close();
    }

    @Test
    void joinedCall_rollsBackAndCommitsWithItsCaller() throws Exception {
        assertThatThrownBy(() -> facade.within(() -> {
                    facade.book("order", false);
                    throw new IllegalStateException("after the call");
                }))
                .hasMessage("after the call");

        Receipt receipt = facade.book("order", true);

        assertThat(facade.book("order", true)).isEqualTo(receipt);
        assertThat(application.bean(BookingService.class).book("order", BigDecimal.ONE))
                .isEqualTo(receipt);
        assertThat(ledger.rows("order")).isOne();
    }

    /** Derby's lock timeout has undone the caller's first entry. If the job were skipped, the second one would commit alone. */
    @Test
    void callerOfAJobThatIsInProgress_commitsAllOfItsWorkOrNothing() throws Exception {
        Jobs jobs = application.bean(Jobs.class);
        LocalDate day = LocalDate.of(2026, 1, 1);
        try (OtherThread other = new OtherThread()) {
            facade.within(() -> {
                jobs.closeDay(day);
                other.runs(() -> {
                    if (database == TestDatabase.DERBY) {
                        assertThatThrownBy(() -> writeAround(jobs, day))
                                .isInstanceOf(TransactionLostException.class)
                                .cause()
                                .hasMessageContaining("lock timeout");
                    } else {
                        writeAround(jobs, day);
                    }
                });
                return null;
            });
        }

        assertThat(ledger.rows(day.toString())).isOne();
        assertThat(ledger.rows("before"))
                .isEqualTo(ledger.rows("after"))
                .isEqualTo(database == TestDatabase.DERBY ? 0 : 1);
    }

    /**
     * The first run ends between the duplicate's lock timeout of one second and its check for a lock, which takes
     * another second. No latch can mark that moment, but the assertions also hold if the first run misses it.
     */
    @Test
    void jobThatEndsJustAfterTheLockTimeout_isNotRunAgain_andItsCallerCommits() throws Exception {
        Jobs jobs = application.bean(Jobs.class);
        LocalDate day = LocalDate.of(2026, 2, 2);
        Duration hold = Duration.ofMillis(database == TestDatabase.DERBY ? 0 : 1500);
        try (OtherThread other = new OtherThread()) {
            Future<Long> duplicate = facade.within(() -> {
                jobs.closeDay(day);
                Future<Long> begun = other.begins(() -> facade.within(() -> {
                    jobs.closeDay(day);
                    return ledger.add("after the lock");
                }));
                Thread.sleep(hold.toMillis());
                return begun;
            });
            duplicate.get();
        }

        assertThat(ledger.rows(day.toString())).isOne();
        assertThat(ledger.rows("after the lock")).isOne();
    }

    private void writeAround(Jobs jobs, LocalDate day) throws Exception {
        facade.within(() -> {
            ledger.add("before");
            jobs.closeDay(day);
            return ledger.add("after");
        });
    }
}
