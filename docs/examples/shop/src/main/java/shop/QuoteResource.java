// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

import io.idempotent.Idempotent;

/** Quotes each order once. The two methods hide the shop's cost in different ways. */
@Path("quotes")
@RequestScoped
@Produces("application/json")
public class QuoteResource {
    @Inject
    Ledger ledger;

    @Inject
    Disclosure disclosure;

    @POST
    @Path("{order}")
    @CostFilter.CostHiddenOnRequest
    @Transactional
    @Idempotent(name = "quote", key = "#{order}")
    public Quote quote(@PathParam("order") String order) {
        disclosure.hideCost();
        return calculate(order);
    }

    @POST
    @Path("by-role/{order}")
    @StaffFilter.CostForStaff
    @Transactional
    @Idempotent(name = "quote-by-role", key = "#{order}", shared = true)
    public Quote quoteByRole(@PathParam("order") String order) {
        return calculate(order);
    }

    private Quote calculate(String order) {
        Quote quote = new Quote(100, 60);
        ledger.add(order, BigDecimal.valueOf(quote.price()));
        return quote;
    }
}
