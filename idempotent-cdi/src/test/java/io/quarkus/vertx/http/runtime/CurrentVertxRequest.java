// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.quarkus.vertx.http.runtime;

import jakarta.enterprise.context.RequestScoped;

/** Stands in for the bean of Quarkus that holds the HTTP request, which the tests do not have. */
@RequestScoped
public class CurrentVertxRequest {
    private Object current;

    public Object getCurrent() {
        return current;
    }

    public void setCurrent(Object request) {
        current = request;
    }
}
