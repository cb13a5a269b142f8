// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import java.io.IOException;
import java.nio.file.Path;

import jakarta.xml.ws.BindingProvider;
import jakarta.xml.ws.Holder;
import jakarta.xml.ws.WebServiceException;
import jakarta.xml.ws.soap.SOAPFaultException;

import orders.contract.Order;
import orders.contract.OrderPort;
import orders.contract.OrderService;
import orders.contract.OutOfStockFault;

import static org.assertj.core.api.Assertions.assertThat;

/** The generated JAX-WS client. It reads the WSDL from a file, so it loads no schema from the network. */
record SoapClient(String url) implements Client {
    private static final Path WSDL = Path.of("src/main/webapp/WEB-INF/wsdl/orders.wsdl");

    OrderPort port() throws IOException {
        OrderPort port = new OrderService(WSDL.toUri().toURL()).getOrderPort();
        ((BindingProvider) port).getRequestContext().put(BindingProvider.ENDPOINT_ADDRESS_PROPERTY, url);
        return port;
    }

    @Override
    public long place(String requestId, String article, int quantity) throws IOException, OutOfStockFault {
        var order = new Order();
        order.setArticle(article);
        order.setQuantity(quantity);
        var number = new Holder<Long>();
        port().place(order, number, new Holder<>(), requestId);
        return number.value;
    }

    @Override
    public boolean shouldRetry(Throwable failure) {
        if (failure instanceof SOAPFaultException fault) {
            return code(fault).startsWith("Server");
        }
        return failure instanceof WebServiceException;
    }

    @Override
    public String refusal(Exception failure) {
        assertThat(failure).isInstanceOf(SOAPFaultException.class);
        return code((SOAPFaultException) failure).replaceFirst("^(Server|Client)\\.", "");
    }

    private static String code(SOAPFaultException fault) {
        return fault.getFault().getFaultCodeAsQName().getLocalPart();
    }
}
