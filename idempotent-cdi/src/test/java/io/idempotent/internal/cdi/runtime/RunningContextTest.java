// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

import io.idempotent.IdempotencyContext;
import io.idempotent.Refusal;
import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionLostException;
import io.idempotent.internal.protocol.AbstractAttemptTest;
import io.idempotent.internal.protocol.Attempt;
import io.idempotent.internal.protocol.CallDriver;
import io.idempotent.internal.protocol.MethodRuns;
import io.idempotent.internal.protocol.StagedApplication;
import io.idempotent.internal.protocol.StagedTransaction;
import io.idempotent.internal.protocol.SyncDriver;
import io.idempotent.internal.protocol.operation.AsyncCommit;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.OtherThread;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** What a method learns about its own attempt, and what it can change. */
class RunningContextTest extends AbstractAttemptTest {
    private final IdempotencyContext context = new RunningContext(application::innermost);

    @Test
    void ownership_endsWithTheLease() throws Exception {
        assertThat(context.isActive()).isFalse();

        application.transactional(application.call(1), doneAfter(() -> {
            assertThat(context.isActive()).isTrue();
            assertThat(context.operation()).isEqualTo("pay");
            assertThat(context.isOwner()).isTrue();
            application.ticker.advance(StagedApplication.LEASE);
            assertThat(context.isOwner()).isFalse();
        }));
    }

    @Test
    void markNotDone_rollsBackAtOnce_andFailsIfItComesTooLate() throws Exception {
        application.transactional(application.call(1), doneAfter(() -> {
            Attempt attempt = application.attempt();
            assertThatCode(() -> MethodRuns.run(attempt, doneAfter(context::markNotDone)))
                    .doesNotThrowAnyException();
            assertThat(application.transactions.staged().isRollbackOnly()).isTrue();
        }));
        List<IdempotencyContext> captured = new ArrayList<>();

        application.transactional(application.call(1), doneAfter(() -> captured.add(context.capture())));

        assertThatThrownBy(captured.get(0)::markNotDone).hasMessageContaining("too late");
    }

    /** Otherwise an interceptor that retries the method in the same transaction would commit both runs. */
    @Test
    void markNotDone_beforeAnException_rollsBackAtOnce() {
        SyncDriver driver = application.drivers.sync();
        StagedTransaction transaction = application.transactions.begin();
        AtomicBoolean wasMarked = new AtomicBoolean();
        Callable<?> method = () -> {
            context.markNotDone();
            throw new IllegalStateException("Try again");
        };

        assertThatThrownBy(() -> driver.call(application.call(1), CallDriver.Caller.UNKNOWN, attempt -> {
            try {
                return driver.atMethod(attempt.orElseThrow(), method);
            } finally {
                wasMarked.set(transaction.isRollbackOnly());
            }
        }));

        assertThat(wasMarked).isTrue();
    }

    @Test
    void markNotDone_inTheCallersTransaction_reportsTheRollback() {
        application.transactions.begin();

        assertThatThrownBy(() -> application.plain(application.call(1), doneAfter(context::markNotDone)))
                .isInstanceOf(TransactionLostException.class)
                .hasMessageContaining("the method called markNotDone()");
    }

    /** Returns a call whose reservation does not wait for the disk, so that a crash could issue its token again. */
    private Call unflushedCall() throws Exception {
        application.asyncCommit = new AsyncCommit(true);
        application.transactional(application.call(1), () -> "done");
        return application.call(2);
    }

    @Test
    void fencingToken_isGivenOnlyAfterARenewalHasFlushedTheReservation() throws Exception {
        Call call = unflushedCall();
        try (OtherThread other = new OtherThread()) {
            Future<Object> result = other.begins(() -> application.transactional(call, doneAfter(() -> {
                assertThat(context.fence()).hasValue(2);
                assertThat(store.renewals).isNotEmpty();
            })));

            Eventually.holds(PATIENCE, () -> {
                application.renewals.renewWhatIsDue();
                return result.isDone();
            });

            assertThat(result.get()).isEqualTo("done");
        }
        assertThat(application.call(3).key().commitsAsync()).isFalse();
    }

    @Test
    void unflushedFencingToken_isNotGivenAfterTheLeaseHasExpired() throws Exception {
        application.transactional(unflushedCall(), doneAfter(() -> {
            application.ticker.advance(StagedApplication.LEASE);
            assertRejected(Refusal.LEASE_LOST, context::fence);
        }));
    }

    @Test
    void unflushedFencingToken_isNotGivenAfterAnInterrupt() throws Exception {
        application.transactional(unflushedCall(), doneAfter(() -> {
            Thread.currentThread().interrupt();
            Throwable rejection = catchThrowable(context::fence);
            assertThat(Thread.interrupted()).isTrue();
            assertThat(rejection).isInstanceOf(StoreUnavailableException.class);
        }));
    }
}
