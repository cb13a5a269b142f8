// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.client;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.core.Response;

import com.stripe.Stripe;
import com.stripe.StripeClient;
import com.stripe.exception.IdempotencyException;
import com.stripe.model.Charge;
import com.stripe.net.RequestOptions;
import com.stripe.param.ChargeCreateParams;
import io.idempotent.jaxrs.OutgoingKey;
import io.idempotent.jaxrs.OutgoingKeyFilter;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.Charges;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.testing.FaultProxy;
import io.idempotent.testing.Loopback;
import org.eclipse.microprofile.rest.client.RestClientBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Clients that others wrote, behind a proxy that closes the connection instead of passing the first response on. */
class RealClientsTest extends AbstractHttpTest {

    private final AtomicBoolean hasDropped = new AtomicBoolean();
    private FaultProxy proxy;

    @Path("v1/charges")
    @Consumes("application/x-www-form-urlencoded")
    public interface Bank extends AutoCloseable {
        @POST
        Response charge(@HeaderParam(TestLogin.HEADER) String user, @FormParam("description") String description);

        @POST
        CompletionStage<Response> chargeLater(
                @HeaderParam(TestLogin.HEADER) String user,
                @HeaderParam("Idempotency-Key") String key,
                @FormParam("description") String description);
    }

    @BeforeEach
    void startProxy() {
        proxy = FaultProxy.before(server.port(), () -> new FaultProxy.Link() {
            @Override
            public byte[] reply(InputStream server) throws IOException {
                byte[] response = FaultProxy.chunk(server);
                if (hasDropped.compareAndSet(false, true)) {
                    throw new FaultProxy.Reset();
                }
                return response;
            }
        });
    }

    @AfterEach
    void stopProxy() {
        proxy.close();
    }

    private String address() {
        return "http://" + Loopback.HOST + ":" + proxy.port();
    }

    /** Knows no other host than the proxy. */
    private StripeClient stripe() {
        Stripe.enableTelemetry = false;
        return StripeClient.builder()
                .setApiKey("sk_test_ann")
                .setApiBase(address())
                .setConnectBase(address())
                .setFilesBase(address())
                .setMeterEventsBase(address())
                .setConnectionProxy(Proxy.NO_PROXY)
                .setMaxNetworkRetries(3)
                .build();
    }

    private static ChargeCreateParams charge(String description, long amount) {
        return ChargeCreateParams.builder()
                .setDescription(description)
                .setAmount(amount)
                .build();
    }

    /** It creates the key and retries by itself. */
    @Test
    @Tag("slow")
    void stripe_getsTheChargeWhoseResponseWasLost() throws Exception {
        Charge charge = stripe().v1().charges().create(charge("stripe", 500));

        assertThat(charge.getAmount()).isEqualTo(500);
        assertThat(charge.getLastResponse().headers().firstValue("Idempotent-Replayed"))
                .hasValue("true");
        assertThat(effects("stripe")).isOne();
    }

    @Test
    @Tag("slow")
    void stripe_understandsARejectionInItsOwnFormat() throws Exception {
        RequestOptions key =
                RequestOptions.builder().setIdempotencyKey("reused").build();
        stripe().v1().charges().create(charge("reused", 500), key);

        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> stripe().v1().charges().create(charge("reused", 900), key))
                .satisfies(rejected -> assertThat(rejected.getCode()).isEqualTo("key-reused"));
        assertThat(effects("reused")).isOne();
    }

    private RestClientBuilder restClient() {
        return RestClientBuilder.newBuilder().baseUri(URI.create(address()));
    }

    @Test
    @OneRuntime // the Rest Client of the tests is Jersey's
    void restClient_withOutgoingKey_getsTheChargeWhoseResponseWasLost() throws Exception {
        try (Bank bank = restClient().register(OutgoingKeyFilter.class).build(Bank.class)) {
            assertIsReplay(OutgoingKey.fresh().during(() -> retried(() -> bank.charge("ann", "rest-client"))));
        }
        assertThat(effects("rest-client")).isOne();
    }

    @Test
    @OneRuntime // the Rest Client of the tests is Jersey's
    void asynchronousRestClient_withKeyParameter_getsTheChargeWhoseResponseWasLost() throws Exception {
        try (Bank bank = restClient().build(Bank.class)) {
            assertIsReplay(retried(() -> bank.chargeLater("ann", "later", "rest-client-later")
                    .toCompletableFuture()
                    .join()));
        }
        assertThat(effects("rest-client-later")).isOne();
    }

    private static Response retried(Callable<Response> call) throws Exception {
        try {
            return call.call();
        } catch (ProcessingException | CompletionException lost) {
            return call.call();
        }
    }

    private static void assertIsReplay(Response response) {
        assertThat(response.getHeaderString("Idempotent-Replayed")).isEqualTo("true");
        assertThat(response.readEntity(Charges.Charge.class).id()).startsWith("ch_");
    }
}
