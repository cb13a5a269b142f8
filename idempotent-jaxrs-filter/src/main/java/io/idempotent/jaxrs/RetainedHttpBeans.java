// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;

import io.idempotent.jaxrs.internal.request.RequestReader;
import io.idempotent.jaxrs.internal.token.Tokens;
import io.idempotent.spi.RunningRequests;

/** Declares the types that this module looks up, for containers that remove beans without an injection point. */
@Dependent
@SuppressWarnings("UnusedVariable") // The injection points only have to exist.
class RetainedHttpBeans {
    /** The event is never fired. A bean that has an observer counts as used. */
    void retain(
            @Observes RetainedHttpBeans never,
            Instance<CurrentRequest> request,
            Instance<RequestReader> reader,
            Instance<RunningRequests> running,
            Instance<Tokens> tokens,
            @Any Instance<RejectionRenderer> renderers,
            @Any Instance<ReplayAuthorizer> authorizers) {}
}
