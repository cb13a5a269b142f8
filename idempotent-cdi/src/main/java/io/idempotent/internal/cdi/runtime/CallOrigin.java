// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.security.Principal;
import java.util.Optional;

import io.idempotent.internal.bridge.ResponseLimit;
import io.idempotent.internal.server.JsonWebTokens;

/** Describes for whom a thread works. It refers to no request, so it stays valid after the request has ended. */
sealed interface CallOrigin {
    /** An authenticated caller, with the issuer and subject of its JWT. */
    record User(String name, Optional<String> subject) implements CallOrigin {
        static Optional<User> of(Principal principal) {
            Optional<String> subject = JsonWebTokens.issuerAndSubject(principal);
            return CallerNames.name(principal).or(() -> subject).map(name -> new User(name, subject));
        }
    }

    /** A user whose name is missing or cannot be read is no guest, and must not get the results of other such users. */
    record NamelessUser(String login) implements CallOrigin {}

    /**
     * A request without a user.
     *
     * @param isUnresolved whether the application's resolver has thrown. It may have met a guest, or failed for a user
     */
    record Guest(Optional<String> credential, boolean isUnresolved, ResponseLimit response) implements CallOrigin {}

    /**
     * Code that has no user and works for no request, such as a timer or a consumer.
     *
     * @param scheduledBy the user whose request has scheduled the job, and whom the container goes on reporting there
     */
    record Job(Optional<String> scheduledBy) implements CallOrigin {
        static final Job UNSCHEDULED = new Job(Optional.empty());
    }
}
