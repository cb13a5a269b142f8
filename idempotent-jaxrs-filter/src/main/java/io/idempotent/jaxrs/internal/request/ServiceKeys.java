// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.util.List;

import jakarta.ws.rs.container.ContainerRequestContext;

import io.idempotent.internal.cdi.HttpBridge;

/** Knows the headers from which the application's service methods take their keys. Thread-safe. */
public final class ServiceKeys {
    private final HttpBridge bridge;

    /** The empty name stands for the configured header, because the settings may be incomplete at deployment. */
    private final List<String> headers;

    private ServiceKeys(HttpBridge bridge) {
        this.bridge = bridge;
        this.headers = bridge.serviceKeyHeaders();
    }

    public static ServiceKeys of(HttpBridge bridge) {
        return bridge.shared(ServiceKeys.class, () -> new ServiceKeys(bridge));
    }

    /** Returns whether any service method takes the key of its request. */
    public boolean exist() {
        return !headers.isEmpty();
    }

    /** Returns whether a request has a key for such a method. */
    public boolean areIn(ContainerRequestContext request) {
        return headers.stream()
                .map(name -> name.isEmpty() ? bridge.settings().keyHeader() : name)
                .anyMatch(request.getHeaders()::containsKey);
    }
}
