// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.keys;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

import io.idempotent.Idempotency;
import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.TestLogin;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** {@code includePrincipal} knows the user whom a JAX-RS filter has authenticated. */
public class FilterLoginTest extends AbstractHttpTest {

    @ParameterizedTest
    @ValueSource(strings = {"resource", "service", "built"})
    void usersOfAFilter_haveKeysOfTheirOwn(String path) throws Exception {
        HttpResponse<byte[]> first = order(path, "ann");

        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(text(order(path, "ann"))).isEqualTo(text(first));
        HttpResponse<byte[]> other = order(path, "bob");
        assertThat(other.statusCode()).isEqualTo(200);
        assertThat(text(other)).isNotEqualTo(text(first));
        assertThat(problem(send(request(path)))).isEqualTo("anonymous");
    }

    private static HttpResponse<byte[]> order(String path, String user) throws Exception {
        return send(request(path).header(TestLogin.HEADER, user));
    }

    private static HttpRequest.Builder request(String path) {
        return post(server.request("personal-orders/" + path), "text/plain", "1");
    }

    @Path("personal-orders")
    @ApplicationScoped
    @Produces("text/plain")
    public static class Orders {
        @Inject
        Service service;

        @Inject
        Idempotency idempotency;

        @POST
        @Path("resource")
        @Idempotent(key = "#{order}", includePrincipal = true, recovery = Recovery.RETRY)
        public String resource(String order) {
            return UUID.randomUUID().toString();
        }

        @POST
        @Path("service")
        public String service(String order) {
            return service.place(order);
        }

        @POST
        @Path("built")
        public String built(String order) throws Exception {
            return idempotency
                    .operation("personal-order", String.class)
                    .includePrincipal()
                    .build()
                    .key(order)
                    .call(() -> UUID.randomUUID().toString());
        }
    }

    @ApplicationScoped
    static class Service {
        @Idempotent(key = "#{order}", includePrincipal = true, recovery = Recovery.RETRY)
        String place(String order) {
            return UUID.randomUUID().toString();
        }
    }
}
