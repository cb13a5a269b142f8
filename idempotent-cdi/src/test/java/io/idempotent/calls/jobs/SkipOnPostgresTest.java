// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.jobs;

import java.sql.Connection;
import java.sql.Statement;
import java.util.Map;
import javax.sql.DataSource;

import io.idempotent.KeyedCall;
import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionLostException;
import io.idempotent.calls.jobs.CallsThatSkipTest.Payroll;
import io.idempotent.calls.jobs.CallsThatSkipTest.Timer;
import io.idempotent.testing.Application;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** PostgreSQL can tell a claim from other locks. */
@Tag("slow")
class SkipOnPostgresTest {
    @Test
    void foreignLockOnAReleasedRecord_failsTheJob() throws Exception {
        try (Application application = Application.start(
                        TestDatabase.POSTGRESQL,
                        Map.of("idempotent.datasource", "default"),
                        Payroll.class,
                        Timer.class);
                OtherThread other = new OtherThread()) {
            Timer timer = application.bean(Timer.class);
            KeyedCall.Action job = () -> application.bean(Payroll.class).export("March", () -> {});
            job.run();

            timer.fire(() -> {
                try (Connection connection = application.bean(DataSource.class).getConnection();
                        Statement statement = connection.createStatement()) {
                    statement.execute("SELECT id FROM idempotency_reservation FOR UPDATE");
                }
                other.runs(() -> {
                    assertThatThrownBy(job::run).isInstanceOf(StoreUnavailableException.class);
                    assertThatThrownBy(() -> timer.fire(job)).isInstanceOf(TransactionLostException.class);
                });
            });
        }
    }
}
