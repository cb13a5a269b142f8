// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.jaxrs.RepeatableProvider;

/** Shows the cost only to staff. This filter is repeatable, because it decides by the caller's role alone. */
@StaffFilter.CostForStaff
@Provider
@RepeatableProvider
public class StaffFilter implements ContainerResponseFilter {
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface CostForStaff {}

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        boolean isStaff = request.getSecurityContext().isUserInRole("staff");
        if (!isStaff && response.getEntity() instanceof Quote quote) {
            response.setEntity(quote.withoutCost());
        }
    }
}
