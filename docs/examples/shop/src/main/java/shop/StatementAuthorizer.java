// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.lang.reflect.Method;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.container.ContainerRequestContext;

import io.idempotent.jaxrs.ReplayAuthorizer;

/** Repeats the check of {@link StatementResource} for a replay, which skips the method. */
@ApplicationScoped
public class StatementAuthorizer implements ReplayAuthorizer {
    @Override
    public boolean mayReplay(ContainerRequestContext request, Method method) {
        if (method.getDeclaringClass() != StatementResource.class) {
            return true; // The library asks this bean about the replays of all resource methods.
        }
        String customer = request.getUriInfo().getPathParameters().getFirst("customer");
        return StatementResource.maySee(request.getSecurityContext(), customer);
    }
}
