// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.util.List;
import java.util.Optional;

import io.idempotent.internal.server.jpa.HibernateSessions;
import io.idempotent.internal.server.jpa.MultiTenantJpa;
import io.idempotent.internal.server.jpa.Weaving;
import io.idempotent.internal.server.quarkus.EventLoop;
import io.idempotent.internal.server.quarkus.ReactiveTransactions;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;

/**
 * Warns at startup if the platform defeats checks that would otherwise find nothing. Other workarounds notice a missing
 * name when they use it.
 *
 * <p>Products: Hibernate 6.6, Quarkus 3.33. Test: {@code ChangedProductsTest}.
 */
public final class PlatformCheck {
    private PlatformCheck() {}

    /** Runs the check with the class loaders of the application's modules, and returns the errors. */
    public static List<Problem> run(List<ClassLoader> modules) {
        EventLoop.checkNames();
        ReactiveTransactions.checkNames();
        modules.forEach(Weaving::checkNames);
        modules.forEach(MultiTenantJpa::checkNames);
        modules.forEach(HibernateSessions::checkNames);
        return rejectNativeImage().stream().toList();
    }

    private static Optional<Problem> rejectNativeImage() {
        return Optional.ofNullable(System.getProperty("org.graalvm.nativeimage.imagecode"))
                .map(any -> new Problem(
                        Message.NATIVE_IMAGE,
                        "the runtime",
                        "a native image is not supported, because it hides fields from reflection. Different keys or"
                                + " payloads can then look equal, and a call gets another call's result; run the"
                                + " application on a JVM"));
    }
}
