// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.payara;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ContextLoaderTest {
    private final ClassLoader application = Thread.currentThread().getContextClassLoader();
    private final CompletableFuture<String> work = new CompletableFuture<>();
    private final CompletionStage<Object> carried = ContextLoader.carriedInto(work);

    @Test
    void foreignThread_hasTheApplicationsLoader_onlyDuringTheActions() throws InterruptedException {
        CompletionStage<ClassLoader> seen =
                carried.thenApply(_ -> Thread.currentThread().getContextClassLoader());
        Thread foreign = new Thread(() -> work.complete("done"));
        foreign.setContextClassLoader(ClassLoader.getPlatformClassLoader());

        foreign.start();
        foreign.join();

        assertThat(seen).isCompletedWithValue(application);
        assertThat(foreign.getContextClassLoader()).isSameAs(ClassLoader.getPlatformClassLoader());
    }

    @Test
    void threadThatAcceptsNoLoader_completesTheStage() throws InterruptedException {
        Thread ofTheJdk = new Thread(() -> work.complete("done")) {
            @Override
            public void setContextClassLoader(ClassLoader loader) {
                throw new SecurityException();
            }
        };

        ofTheJdk.start();
        ofTheJdk.join();

        assertThat(carried).isCompletedWithValue("done");
    }

    @Test
    void failure_isPassedOnUnwrapped() {
        RuntimeException failure = new IllegalStateException();

        work.completeExceptionally(failure);

        assertThat(carried.handle((_, thrown) -> thrown)).isCompletedWithValue(failure);
    }
}
