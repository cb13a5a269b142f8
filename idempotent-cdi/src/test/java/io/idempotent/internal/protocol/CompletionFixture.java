// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

import io.idempotent.OperationInProgressException;
import org.junit.jupiter.api.AfterEach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Calls with one key on staged stores and transactions. No test may leave an attempt behind. */
abstract class CompletionFixture {

    final StagedApplication application = new StagedApplication();
    final StagedStore store = application.store;
    final AtomicInteger ran = new AtomicInteger();
    final ExecutorService reaper = Executors.newSingleThreadExecutor();

    @AfterEach
    void nothingIsLeft() {
        reaper.shutdownNow();
        assertThat(application.renewable()).as("leases that are still renewed").isZero();
        assertThat(application.innermost()).isEmpty();
    }

    Object transactional(Callable<?> business) throws Exception {
        return application.transactional(application.call(1), business);
    }

    Object plain(Callable<?> business) throws Exception {
        return application.plain(application.call(1), business);
    }

    Object counted() {
        return "result " + ran.incrementAndGet();
    }

    static Callable<?> failing(Exception failure) {
        return () -> {
            throw failure;
        };
    }

    void assertReleased() throws Exception {
        int before = ran.get();
        assertThat(plain(this::counted)).isEqualTo("result " + (before + 1));
    }

    void assertInProgress() {
        int before = ran.get();
        assertThatExceptionOfType(OperationInProgressException.class).isThrownBy(() -> plain(this::counted));
        assertThat(ran).hasValue(before);
    }

    static StagedApplication transactionalApplication() {
        StagedApplication other = new StagedApplication();
        other.store.transactional();
        return other;
    }
}
