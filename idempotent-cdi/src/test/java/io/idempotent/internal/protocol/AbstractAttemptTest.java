// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import io.idempotent.Refusal;
import io.idempotent.TransactionLostException;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.spi.Transition;
import io.idempotent.testing.LogBook;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The base of tests that drive whole calls on a staged database, without a container. */
public abstract class AbstractAttemptTest {
    public static final Transition UNAVAILABLE = Transition.unavailable(new IllegalStateException("The store is down"));
    public static final Duration PATIENCE = Duration.ofSeconds(30);

    public final StagedApplication application = StagedApplication.onDatabase();
    public final StagedDatabase store = (StagedDatabase) application.store;
    public final StagedGuard guard = store.guard;

    @AutoClose
    private final LogBook log = LogBook.open();

    /** Lets time pass, and then runs the timer's round and the background work that it starts. */
    public void letPass(Duration time) {
        application.ticker.advance(time);
        application.renewals.renewWhatIsDue();
        application.runBackground();
    }

    public void assertWarnings(Message... expected) {
        assertThat(log.warnings())
                .map(line -> line.replaceFirst("(?s)^IDEMPOTENT-(\\d+).*", "$1"))
                .containsExactlyElementsOf(Stream.of(expected)
                        .map(message -> String.valueOf(message.number()))
                        .toList());
    }

    public static void assertRejected(Refusal refusal, ThrowingCallable call) {
        assertThatThrownBy(call).hasFieldOrPropertyWithValue("refusal", refusal);
    }

    public static void assertTransactionLost(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(TransactionLostException.class);
    }

    static Callable<Object> throwing(Exception failure) {
        return () -> {
            throw failure;
        };
    }

    /** Returns a method that takes the step, and then returns "done". */
    public static Callable<Object> doneAfter(Runnable step) {
        return () -> {
            step.run();
            return "done";
        };
    }
}
