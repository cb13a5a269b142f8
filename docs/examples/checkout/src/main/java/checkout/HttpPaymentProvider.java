// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbException;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The client of the simulated provider. Replace it with yours, which also needs timeouts and must not resend blindly. */
@ApplicationScoped
public class HttpPaymentProvider implements PaymentProvider {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Jsonb JSON = JsonbBuilder.create();

    private final HttpClient client =
            HttpClient.newBuilder().connectTimeout(TIMEOUT).build();

    @Inject
    @ConfigProperty(name = "provider.url")
    String url;

    public record ChargeRequest(String key, String order, int round, long cents, String card) {}

    public record RefundRequest(String key, String charge, String number, long cents) {}

    @Override
    public Charge charge(String key, String order, int round, long cents, String card) {
        return post("/charges", new ChargeRequest(key, order, round, cents, card), Charge.class);
    }

    @Override
    public Refund refund(String key, String charge, String number, long cents) {
        return post("/refunds", new RefundRequest(key, charge, number, cents), Refund.class);
    }

    @Override
    public Optional<Charge> findCharge(String key) {
        return Arrays.stream(get("/charges?key=", key, Charge[].class)).findFirst();
    }

    @Override
    public Optional<Refund> findRefund(String key) {
        return Arrays.stream(get("/refunds?key=", key, Refund[].class)).findFirst();
    }

    @Override
    public Charge getCharge(String id) {
        return get("/charge?id=", id, Charge.class);
    }

    @Override
    public List<Refund> getRefunds(String charge) {
        return List.of(get("/refunds?charge=", charge, Refund[].class));
    }

    private <T> T get(String query, String value, Class<T> type) {
        return send(request(query + URLEncoder.encode(value, UTF_8)), type);
    }

    private <T> T post(String path, Object body, Class<T> type) {
        var json = HttpRequest.BodyPublishers.ofString(JSON.toJson(body));
        return send(request(path).header("Content-Type", "application/json").POST(json), type);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url + path)).timeout(TIMEOUT);
    }

    private <T> T send(HttpRequest.Builder request, Class<T> type) {
        try {
            var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            // Even a 404 is a failure. A proxy can send it, so it does not prove that there is no charge.
            if (response.statusCode() != 200) {
                throw new ProviderException("The provider responded with " + response.statusCode());
            }
            return JSON.fromJson(response.body(), type);
        } catch (IOException | JsonbException failure) {
            throw new ProviderException("The provider's response is missing or unreadable", failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ProviderException("The call was interrupted", interrupted);
        }
    }
}
