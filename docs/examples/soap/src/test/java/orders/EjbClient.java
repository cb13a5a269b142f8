// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import java.util.Properties;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NamingException;

import jakarta.ejb.EJBException;

import io.idempotent.IdempotencyException;

import static org.assertj.core.api.Assertions.assertThat;

/** A standalone client with WildFly's own client library. */
@SuppressWarnings("BanJNDI") // The names are constants, and the server is the one that the tests have started.
record EjbClient(String url) implements Client {
    @Override
    public long place(String requestId, String article, int quantity) throws NamingException, OutOfStockException {
        return lookUp().place(requestId, article, quantity);
    }

    private RemoteOrders lookUp() throws NamingException {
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
