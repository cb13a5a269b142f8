// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import javax.xml.namespace.QName;

import jakarta.inject.Inject;
import jakarta.jws.WebService;
import jakarta.xml.soap.SOAPConstants;
import jakarta.xml.soap.SOAPException;
import jakarta.xml.soap.SOAPFactory;
import jakarta.xml.ws.Holder;
import jakarta.xml.ws.WebServiceException;
import jakarta.xml.ws.soap.SOAPFaultException;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import orders.contract.Order;
import orders.contract.OrderPort;
import orders.contract.OutOfStock;
import orders.contract.OutOfStockFault;
import orders.contract.PlaceResponse;

/**
 * Translates between SOAP and the bean. It runs for every retry, so it fills the holders of a replay too.
 *
 * <p>The WSDL has the key in a SOAP header, which {@code wsimport} turns into a parameter with
 * {@code -XadditionalHeaders}.
 */
@WebService(
        endpointInterface = "orders.contract.OrderPort",
        wsdlLocation = "WEB-INF/wsdl/orders.wsdl",
        targetNamespace = "urn:example:orders",
        serviceName = "OrderService",
        portName = "OrderPort")
public class OrderEndpoint implements OrderPort {
    @Inject
    OrderDesk desk;

    @Override
    public void place(Order order, Holder<Long> number, Holder<Order> confirmed, String requestId)
            throws OutOfStockFault {
        try {
            PlaceResponse response = desk.place(requestId, order);
            number.value = response.getNumber();
            confirmed.value = response.getConfirmed();
        } catch (OutOfStockException failure) {
            var detail = new OutOfStock();
            detail.setArticle(order.getArticle());
            throw new OutOfStockFault(failure.getMessage(), detail);
        } catch (IdempotencyException rejection) {
            throw fault(rejection.refusal());
        }
    }

    /** In SOAP 1.1, the same message may succeed later after a Server fault, but not after a Client fault. */
    private static WebServiceException fault(Refusal refusal) {
        String side = refusal.retryAfter().isPresent() || refusal.status() >= 500 ? "Server." : "Client.";
        var code = new QName(SOAPConstants.URI_NS_SOAP_1_1_ENVELOPE, side + refusal.id());
        try {
            return new SOAPFaultException(SOAPFactory.newInstance().createFault(refusal.detail(), code));
        } catch (SOAPException failure) {
            return new WebServiceException(failure);
        }
    }
}
