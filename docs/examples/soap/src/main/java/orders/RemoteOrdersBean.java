// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;

import orders.contract.Order;

/**
 * Translates between a remote client and the bean, which has the transaction. Rejections pass through unchanged.
 *
 * <p>The client needs {@code idempotent-cdi} on its class path. Without it, a rejection arrives as an
 * {@code EJBException} that reports {@code ClassNotFoundException} on WildFly, and {@code MARSHAL} on Payara. The
 * client needs no JDBC driver for a rejection's cause, which arrives as an exception of the JDK.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class RemoteOrdersBean implements RemoteOrders {
    @Inject
    OrderDesk desk;

    @Override
    public long place(String requestId, String article, int quantity) throws OutOfStockException {
        var order = new Order();
        order.setArticle(article);
        order.setQuantity(quantity);
        return desk.place(requestId, order).getNumber();
    }
}
