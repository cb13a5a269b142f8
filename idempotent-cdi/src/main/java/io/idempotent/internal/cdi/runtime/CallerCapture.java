// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import io.idempotent.internal.bridge.RequestSender;
import io.idempotent.internal.cdi.runtime.CallOrigin.Job;
import io.idempotent.internal.cdi.runtime.CallOrigin.User;
import io.idempotent.internal.declaration.CdiLookup;
import io.idempotent.internal.support.settings.Warnings;

/**
 * Decides whom a task carries. The caller is read when the task is created, because its request may be over when the
 * task runs. Thread-safe.
 */
public final class CallerCapture {
    /** Reading the caller runs code of the application and the server, which can create tasks of its own. */
    private static final ScopedValue<Boolean> IS_READING = ScopedValue.newInstance();

    private final Warnings warnings = new Warnings("managed executor", List.of());
    private final CallerNames names;

    private final CallOrigins origins;

    public CallerCapture(CallerNames names, CdiLookup server) {
        this.names = names;

        this.origins = new CallOrigins(names, server);
    }

    /**
     * Returns the caller of a task that the calling thread creates.
     *
     * @param sender the sender of the thread's JAX-RS request
     */
    public CarriedCaller forTask(Optional<RequestSender> sender) {
        CarriedCaller carried = CarriedCaller.current();
        boolean isInRequest = sender.isPresent() || origins.isInServerRequest();
        if (!isInRequest && carried.origin().isEmpty()) {
            return carried;
        }
        return switch (TaskPurpose.ofCallingThread()) {
            case WORK_OF_CALLER -> isInRequest ? read(() -> find(sender)).orElse(carried) : carried;
            case JOB -> new CarriedCaller(new Job(origins.findUserOfContainer().map(User::name)));
            case WORK_OF_LIBRARY -> CarriedCaller.NONE;
        };
    }

    /**
     * Returns the sender of a request, unless reading it could block. Reactive code creates its tasks on event loops,
     * and even while it authenticates. So neither a resolver nor a lazy authentication is asked.
     */
    public Optional<CarriedCaller> withoutBlocking(RequestSender sender) {
        return names.hasResolver() || sender.awaitsAuthentication()
                ? Optional.empty()
                : read(() -> find(Optional.of(sender)));
    }

    private CallOrigin find(Optional<RequestSender> sender) {
        return origins.find(sender, Optional.empty(), warnings);
    }

    private static Optional<CarriedCaller> read(Supplier<CallOrigin> origin) {
        return IS_READING.isBound()
                ? Optional.empty()
                : Optional.of(
                        new CarriedCaller(ScopedValue.where(IS_READING, true).call(origin::get)));
    }
}
