// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.util.Optional;
import java.util.function.Function;

import io.idempotent.internal.bridge.RequestSender;
import io.idempotent.internal.cdi.request.RollbackCheck;
import io.idempotent.internal.cdi.runtime.CarriedCaller;

/**
 * Holds what the JAX-RS filters note about every request, in case it makes an idempotent call. A static producer creates
 * it, which spares each request the injection and the callbacks that a server runs for a managed bean.
 */
public class RequestNotes {
    /** The check of the request's response, which exists only if the resource method is transactional. */
    private volatile Optional<RollbackCheck> rollbackCheck = Optional.empty();

    /** The sender of the request. It is empty if the request scope does not belong to a JAX-RS request. */
    private volatile Optional<RequestSender> sender = Optional.empty();

    private volatile Optional<CarriedCaller> carried = Optional.empty();

    /** Only the library and a client proxy call this constructor. */
    protected RequestNotes() {
        // The filters fill the notes in.
    }

    void identify(RequestSender ofRequest) {
        sender = Optional.of(ofRequest);
        carried = Optional.empty();
    }

    void forgetSender() {
        sender = Optional.empty();
        carried = Optional.empty();
    }

    /** Returns the sender as a task carries it. It is read only until it is known. */
    Optional<CarriedCaller> carriedSender(Function<RequestSender, Optional<CarriedCaller>> reader) {
        Optional<CarriedCaller> known = carried.or(() -> sender.flatMap(reader));
        carried = known;
        return known;
    }

    Optional<RequestSender> sender() {
        return sender;
    }

    void watch(RollbackCheck check) {
        rollbackCheck = Optional.of(check);
    }

    Optional<RollbackCheck> rollbackCheck() {
        return rollbackCheck;
    }
}
