// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.requests;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A service that got the header as an argument takes it itself in the next release. Redis outlasts the restart. */
@Tag("slow")
public class SwitchToRequestKeyTest {
    @AutoClose
    private static final RedisProcess REDIS = RedisProcess.started();

    /** The path keeps each service out of the other release, and out of other tests. */
    @Path("unused/before")
    @ApplicationScoped
    public static class OldService {
        @Idempotent(
                name = "place-order",
                type = KeyType.OPTIONAL_PARAM,
                key = "#{key}",
                payload = "#{order}",
                includePrincipal = true,
                durability = Durability.VOLATILE)
        public String place(String key, String order) {
            return UUID.randomUUID().toString();
        }
    }

    @Path("unused/after")
    @ApplicationScoped
    public static class NewService {
        @Idempotent(
                name = "place-order",
                type = KeyType.OPTIONAL_HEADER,
                payload = "#{order}",
                durability = Durability.VOLATILE)
        public String place(String order) {
            return UUID.randomUUID().toString();
        }
    }

    @Path("switch/before")
    @ApplicationScoped
    public static class OldOrders {
        @Inject
        OldService service;

        @POST
        public String place(@HeaderParam("Idempotency-Key") String key, String order) {
            return service.place(key, order);
        }
    }

    @Path("switch/after")
    @ApplicationScoped
    public static class NewOrders {
        @Inject
        NewService service;

        @POST
        public String place(String order) {
            return service.place(order);
        }
    }

    @Test
    void retryAcrossTheSwitch_getsTheFirstResult() throws Exception {
        String first;
        try (RunningServer server = release(OldOrders.class)) {
            first = order(server, "before", "K-1");
        }
        try (RunningServer server = release(NewOrders.class)) {
            assertThat(order(server, "after", "K-1")).isEqualTo(first);
            assertThat(order(server, "after", "K-2")).isNotEqualTo(first);
        }
    }

    private static RunningServer release(Class<?> resource) throws Exception {
        return RunningServer.with(RunningServer.tieredSettings(REDIS), resource, TestLogin.class);
    }

    private static String order(RunningServer server, String method, String key) throws Exception {
        HttpResponse<byte[]> response = server.send(server.request("switch/" + method)
                .headers(TestLogin.HEADER, "ann", "Idempotency-Key", key)
                .POST(HttpRequest.BodyPublishers.ofString("tea")));
        assertThat(response.statusCode()).isEqualTo(200);
        return AbstractHttpTest.text(response);
    }
}
