// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

import io.idempotent.Idempotent;

/** Returns records under a key expression. */
@Path("shipments")
@RequestScoped
public class ShipmentResource {
    public record Shipment(String trackingNumber, List<Line> lines) {}

    public record Line(String article, int quantity) {}

    private static final BigDecimal POSTAGE = BigDecimal.valueOf(5);

    @Inject
    Ledger ledger;

    @POST
    @Path("{order}")
    @Consumes("application/json")
    @Produces("application/json")
    @Transactional
    @Idempotent(name = "ship-order", key = "#{order}", payload = "#{lines}")
    public Shipment ship(@PathParam("order") String order, List<Line> lines) {
        ledger.add(order, POSTAGE);
        return new Shipment(UUID.randomUUID().toString(), lines);
    }
}
