// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;

/** Hides the cost if the resource method has asked for that. This filter is not repeatable: a replay sets no flag. */
@Provider
@CostFilter.CostHiddenOnRequest
@ApplicationScoped
public class CostFilter implements ContainerResponseFilter {
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface CostHiddenOnRequest {}

    @Inject
    Disclosure disclosure;

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (disclosure.isCostHidden() && response.getEntity() instanceof Quote quote) {
            response.setEntity(quote.withoutCost());
        }
    }
}
