// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

import io.idempotent.internal.support.background.Background;
import io.idempotent.testing.BareServer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A background task runs once, and in the application's context if the server provides it. */
class NamingContextTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final ThreadLocal<String> APPLICATION = new ThreadLocal<>();

    private final AtomicInteger runs = new AtomicInteger();
    private final NamingContext shop = new NamingContext(task -> {
        APPLICATION.set("shop");
        try {
            task.run();
        } finally {
            APPLICATION.remove();
        }
    });

    @Test
    void periodicTasksAndReconcilers_runInTheContext() {
        CompletableFuture<String> ofRound = new CompletableFuture<>();
        try (Background background = Background.of(new BareServer(), shop)) {
            background.repeat("A scan", Duration.ofMillis(1), () -> ofRound.complete(APPLICATION.get()));

            assertThat(ofRound).succeedsWithin(TIMEOUT).isEqualTo("shop");
            assertThat(CompletableFuture.supplyAsync(APPLICATION::get, background.reconcilers()))
                    .succeedsWithin(TIMEOUT)
                    .isEqualTo("shop");
        }
    }

    @Test
    void taskWhoseContextIsWithheld_stillRuns() {
        NamingContext withheld = new NamingContext(task -> {
            throw new IllegalStateException("The application has not started");
        });

        withheld.around(Runnable::run).execute(runs::incrementAndGet);

        assertThat(runs).hasValue(1);
    }

    @Test
    void taskThatThrows_doesNotRunAgain() {
        Executor executor = shop.around(Runnable::run);
        Runnable failing = () -> {
            throw new IllegalStateException("run " + runs.incrementAndGet());
        };

        assertThatThrownBy(() -> executor.execute(failing)).hasMessage("run 1");
    }
}
