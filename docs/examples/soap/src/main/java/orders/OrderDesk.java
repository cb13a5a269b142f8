// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.WhenInProgress;
import orders.contract.Order;
import orders.contract.PlaceResponse;

/**
 * The idempotent bean behind both endpoints. It returns everything that a response needs.
 *
 * <p>The payload is compared by value, so {@code 12:00:00+02:00} equals {@code 10:00:00.000Z}, and {@code P1D} equals
 * {@code PT24H}. A time without an offset equals no time that has one, and a nil element differs from an absent one.
 */
@ApplicationScoped
public class OrderDesk {
    @Inject
    Warehouse warehouse;

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(
            name = "place-order",
            key = "#{requestId}",
            payload = "#{order}",
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "5s")
    public PlaceResponse place(String requestId, Order order) throws OutOfStockException {
        var response = new PlaceResponse();
        response.setNumber(warehouse.book(order.getArticle(), order.getQuantity()));
        response.setConfirmed(order);
        return response;
    }
}
