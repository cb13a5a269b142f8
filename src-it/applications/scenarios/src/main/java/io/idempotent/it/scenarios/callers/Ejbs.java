// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import jakarta.ws.rs.core.Response;

import io.idempotent.it.scenarios.callers.Route.Call;
import io.idempotent.it.scenarios.callers.Route.Caller;

/** The callers and calls that only a server with EJBs has. */
public interface Ejbs {
    void deliver(Caller caller) throws Exception;

    void call(Call call, String event) throws Exception;

    /** Calls the service of a {@link Rollback}. */
    Response book(String event) throws Exception;
}
