// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import java.net.URI;
import java.util.Properties;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NamingException;

import jakarta.ejb.EJBException;

import io.idempotent.IdempotencyException;

import static org.assertj.core.api.Assertions.assertThat;

/** A standalone client with the server's own client library: IIOP for Payara, and JBoss Remoting for WildFly. */
@SuppressWarnings("BanJNDI") // The names are constants, and the server is the one that the tests have started.
record EjbClient(String url) implements Client {
    EjbClient {
        // The ORB reads its server from system properties.
        URI server = URI.create(url);
        System.setProperty("org.omg.CORBA.ORBInitialHost", server.getHost());
        System.setProperty("org.omg.CORBA.ORBInitialPort", String.valueOf(server.getPort()));
    }

    @Override
    public long place(String requestId, String article, int quantity) throws NamingException, OutOfStockException {
        RemoteOrders orders = url.startsWith("iiop:") ? onPayara() : onWildFly();
        return orders.place(requestId, article, quantity);
    }

    private RemoteOrders onPayara() throws NamingException {
        return InitialContext.doLookup("java:global/orders/RemoteOrdersBean!orders.RemoteOrders");
    }

    private RemoteOrders onWildFly() throws NamingException {
        var settings = new Properties();
        settings.setProperty(Context.INITIAL_CONTEXT_FACTORY, "org.wildfly.naming.client.WildFlyInitialContextFactory");
        settings.setProperty(Context.PROVIDER_URL, url);
        return (RemoteOrders) new InitialContext(settings).lookup("ejb:/orders/RemoteOrdersBean!orders.RemoteOrders");
    }

    @Override
    public boolean shouldRetry(Throwable failure) {
        if (failure instanceof IdempotencyException rejection) {
            return rejection.refusal().retryAfter().isPresent();
        }
        return failure instanceof EJBException || failure instanceof NamingException;
    }

    @Override
    public String refusal(Exception failure) {
        assertThat(failure).isInstanceOf(IdempotencyException.class);
        return ((IdempotencyException) failure).refusal().id();
    }
}
