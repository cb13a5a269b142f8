// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.util.concurrent.Callable;

import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;

import org.jspecify.annotations.Nullable;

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
