// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.records;

import java.security.Principal;
import java.util.Optional;

import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.SecurityContext;

import io.idempotent.internal.cdi.HttpBridge;
import io.idempotent.jaxrs.internal.caller.Sender;
import org.jspecify.annotations.Nullable;

/**
 * Restricts the operator endpoints to callers with the role that {@code idempotent.http.operators-role} names. All
 * other callers get a 404 response, as if the endpoints did not exist.
 */
public final class Operators {
    private Operators() {}

    /**
     * Checks that the caller is an operator.
     *
     * @param caller the security context of the request
     * @return the operator's name
     * @throws NotFoundException if no role is configured, or the caller does not have the role
     */
    public static String require(@Nullable SecurityContext caller) {
        HttpBridge bridge = CDI.current().select(HttpBridge.class).get();
        Optional<String> role = bridge.settings().operatorsRole();
        Sender sender = Sender.of(caller);
        if (role.isEmpty() || !sender.isInRole(role.get())) {
            throw new NotFoundException();
        }
        return sender.principal()
                .map(Principal::getName)
                .filter(name -> !name.isBlank())
                .orElseThrow(NotFoundException::new);
    }
}
