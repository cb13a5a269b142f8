// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;

import io.idempotent.OperationInProgressException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The three states of a key need no feature. */
class ProtocolAloneTest {
    private final StagedApplication staged = new StagedApplication();
    private final SyncDriver driver = wireWithoutFeatures();

    private SyncDriver wireWithoutFeatures() {
        EventPublisher events = EventPublisher.NONE;
        AttemptStack stack = new AttemptStack();
        UnreleasedKeys unreleased = new UnreleasedKeys(Runnable::run, staged.ticker);
        OutcomeRecorder recorder =
                new OutcomeRecorder(staged.renewals, Runnable::run, events, unreleased, new RunningCalls(any -> {}));
        KeySource store = new StoreClient(staged.ticker);
        Conclusion starter =
                new AttemptStarter(staged.renewals, recorder, staged.ticker, stack, events, attempt -> List.of());
        Admission admission = new HeldKeys(stack, request -> starter.conclude(request, store.ask(request)));
        Gate gate = new Gate(staged.transactions, staged.ticker, admission);
        DriverContext context = new DriverContext(
                staged.transactions, gate, stack, recorder, events, new AtomicReference<>(CallListener.NONE));
        return new SyncDriver(context, Optional::empty, CommitPoint::writeResultNow);
    }

    private Object pay(int key, Callable<?> method) throws Exception {
        return driver.call(
                staged.call(key),
                CallDriver.Caller.UNKNOWN,
                attempt -> staged.inOwnTransaction(() -> driver.inside(attempt.orElseThrow(), method)));
    }

    @Test
    void duplicate_isReplayed_andAnotherKeyRuns() throws Exception {
        assertThat(pay(1, () -> "first")).isEqualTo("first");
        assertThat(pay(1, () -> "second")).isEqualTo("first");
        assertThat(pay(2, () -> "other")).isEqualTo("other");
    }

    @Test
    void rollback_releasesTheKey() throws Exception {
        assertThatThrownBy(() -> pay(1, () -> {
                    throw new IllegalStateException("declined");
                }))
                .hasMessage("declined");
        assertThat(pay(1, () -> "retry")).isEqualTo("retry");
    }

    @Test
    void duplicateOfARunningCall_isRejected() {
        assertThatThrownBy(() -> pay(1, () -> staged.onOtherThread(() -> pay(1, () -> "second"))))
                .isInstanceOf(OperationInProgressException.class);
    }
}
