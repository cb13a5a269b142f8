// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.util.Optional;
import java.util.concurrent.Callable;

import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/** Gives a delivery a request context, as a server does, unless its thread has one. */
final class RequestContexts {
    private final @Nullable Instance<RequestContextController> controllers = controllers();

    /** A test that sends its deliveries to another process has no container, and maybe not even CDI's classes. */
    private static @Nullable Instance<RequestContextController> controllers() {
        try {
            return CDI.current().select(RequestContextController.class);
        } catch (RuntimeException | NoClassDefFoundError noContainer) {
            return null;
        }
    }

    /** Runs the work in a request context, and returns the exception or failed assertion that ended it. */
    Optional<Throwable> catchFailure(Executable work) throws InterruptedException {
        try {
            within(() -> Deliveries.run(Deliveries.supplier(work)));
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            throw interrupted;
        } catch (Exception | AssertionError failure) {
            return Optional.of(failure);
        }
    }

    <T> T within(Callable<T> work) throws Exception {
        if (controllers == null) {
            return work.call();
        }
        RequestContextController controller = controllers.get();
        boolean isOurs = controller.activate();
        try {
            return work.call();
        } finally {
            if (isOurs) {
                controller.deactivate();
            }
            controllers.destroy(controller);
        }
    }
}
