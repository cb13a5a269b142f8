// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.math.BigDecimal;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.idempotent.calls.BookingService;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.OuterTransaction;
import io.idempotent.calls.Steps;
import io.idempotent.testing.Application;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A caller's transaction takes over a key's old record, and stays open. On InnoDB, each reserved call inserts a row
 * into the lease table, so a locked gap there would stop the calls of all keys.
 */
@Tag("slow")
@Tag("mariadb")
class OpenTakeoverTest {
    private static final String ABANDON =
            "UPDATE idempotency_reservation SET state = 'P', result = NULL, lease_until = 1";

    enum OldRecord {
        EXPIRED,
        RELEASED,
        ABANDONED,
        ABANDONED_AFTER_A_RENEWAL
    }

    @ParameterizedTest
    @DatabaseSource({"MARIADB,READ_COMMITTED", "MARIADB,REPEATABLE_READ"})
    void callWithAnotherKey_runsMeanwhile(TestDatabase database, TransactionIsolation isolation) throws Exception {
        try (Application application = start(database, isolation);
                OtherThread other = new OtherThread()) {
            BookingService desk = application.bean(BookingService.class);
            Ledger ledger = application.bean(Ledger.class);
            for (OldRecord old : OldRecord.values()) {
                String taken = old.name();
                String another = "beside " + old;
                // Both keys have a record, so that neither insert depends on the gaps between the digests.
                application.execute("DELETE FROM idempotency_reservation");
                application.execute("DELETE FROM idempotency_lease");
                desk.book(taken, BigDecimal.ONE);
                desk.book(another, BigDecimal.ONE);
                makeOld(application, old);

                application.bean(OuterTransaction.class).within(() -> {
                    desk.book(taken, BigDecimal.ONE);
                    assertThat(other.begins(() -> desk.book(another, BigDecimal.ONE)))
                            .as(another)
                            .succeedsWithin(20, TimeUnit.SECONDS);
                    return desk.book(taken, BigDecimal.ONE);
                });

                assertThat(ledger.rows(taken)).as(taken).isEqualTo(2);
                assertThat(ledger.rows(another)).as(another).isEqualTo(2);
            }
        }
    }

    private static void makeOld(Application application, OldRecord old) {
        String change = switch (old) {
            case EXPIRED -> "UPDATE idempotency_reservation SET expires_at = 1";
            case RELEASED -> "UPDATE idempotency_reservation SET state = 'R', result = NULL";
            case ABANDONED, ABANDONED_AFTER_A_RENEWAL -> ABANDON;
        };
        assertThat(application.execute(change)).isEqualTo(2);
        if (old == OldRecord.ABANDONED_AFTER_A_RENEWAL) {
            application.execute("INSERT INTO idempotency_lease SELECT id, owner, 2 FROM idempotency_reservation");
        }
    }

    private static Application start(TestDatabase database, TransactionIsolation isolation) {
        Application application = Application.start(
                database,
                JtaServer.isolatedPool(database.newUrl(), 10, isolation),
                Map.of("idempotent.datasource", "default"),
                OuterTransaction.class,
                BookingService.class,
                Ledger.class,
                Steps.class);
        application.execute(Ledger.table(database));
        return application;
    }
}
