// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.Charset;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.TreeMap;

import com.standardwebhooks.Webhook;

/** The sequences of events that the senders document. Each sender signs a redelivery anew, as the real one does. */
final class Senders {
    private static final Charset GBK = Charset.forName("GBK");
    private static final int AN_HOUR = 3600;
    private static final String SPONSORSHIP = """
            {"action": "created", "sponsorship": {"node_id": "%s", "tier": {"monthly_price_in_cents": 500}}}""";

    private final Server server;
    private final KeyPair alipayKeys;
    private final Properties settings = new Properties();
    private final long now = Instant.now().getEpochSecond();

    /**
     * What a sender delivers for one payment, in order.
     *
     * @param order under which the payment is booked
     * @param table to which the request writes
     * @param acknowledgement the status and the body that the sender expects
     * @param replays whether the resource method is idempotent, and not a bean that it calls
     * @param earlier events before the payment
     * @param later further events of the same payment
     */
    record Sender(
            String order,
            String amount,
            String table,
            String acknowledgement,
            boolean replays,
            List<HttpRequest.Builder> earlier,
            HttpRequest.Builder delivery,
            HttpRequest.Builder redelivery,
            List<HttpRequest.Builder> later,
            List<HttpRequest.Builder> forgeries) {}

    Senders(Server server, KeyPair alipayKeys) throws IOException {
        this.server = server;
        this.alipayKeys = alipayKeys;
        try (var file = Senders.class.getResourceAsStream("/META-INF/microprofile-config.properties")) {
            settings.load(file);
        }
    }

    List<Sender> all() throws Exception {
        return List.of(
                stripe("pi_1", "990", "usd"),
                stripe("pi_2", "100", "jpy"),
                standard(),
                gitHub(),
                callback(),
                // The end of the refund period, a product without refunds, a full refund, and a retry that is
                // overtaken.
                alipay("SO-3", "TRADE_SUCCESS", "TRADE_FINISHED"),
                alipay("SO-4", "TRADE_FINISHED"),
                alipay("SO-5", "TRADE_SUCCESS", "TRADE_CLOSED"),
                alipay("SO-6", "TRADE_FINISHED", "TRADE_SUCCESS"));
    }

    private HttpRequest.Builder json(String path, String body) {
        return server.post(path, "application/json", body);
    }

    private static String hmac(String secret, String text) throws GeneralSecurityException {
        return com.stripe.net.Webhook.Util.computeHmacSha256(secret, text);
    }

    /** A declined card, a payment, a second event for it, and an event that is out of order. */
    private Sender stripe(String intent, String amount, String currency) throws GeneralSecurityException {
        String event = """
                {"id": "evt_%1$s_%%d", "type": "payment_intent.%%s", "pending_webhooks": %%d,
                 "data": {"object": {"id": "%1$s", "amount_received": %2$s, "currency": "%3$s", "description": "caf\u00e9"}}}""".formatted(intent, amount, currency);
        String body = event.formatted(4, "succeeded", 2);
        String secret = settings.getProperty("stripe.secret");
        return new Sender(
                intent + "-" + currency,
                amount,
                "ledger",
                "200 ",
                false,
                List.of(
                        stripe(event.formatted(1, "created", 1), secret, now),
                        stripe(event.formatted(2, "payment_failed", 1), secret, now)),
                stripe(body, secret, now - 1),
                stripe(event.formatted(4, "succeeded", 1), secret, now),
                List.of(
                        stripe(event.formatted(5, "succeeded", 1), secret, now),
                        stripe(event.formatted(3, "processing", 1), secret, now)),
                List.of(
                        json("stripe", body),
                        json("stripe", body).header("Stripe-Signature", "t=never,v1"),
                        json("stripe", body).header("Stripe-Signature", "t"),
                        stripe(body, "whsec_other", now),
                        stripe(body, secret, now - AN_HOUR)));
    }

    private HttpRequest.Builder stripe(String body, String secret, long time) throws GeneralSecurityException {
        return json("stripe", body).header("Stripe-Signature", "t=" + time + ",v1=" + hmac(secret, time + "." + body));
    }

    private Sender standard() throws Exception {
        String body = """
                {"type": "invoice.paid", "data": {"number": "I-9", "amount": 9.90}}""";
        return new Sender(
                "I-9",
                "9.90",
                "ledger",
                "204 ",
                true,
                List.of(
                        standard("msg_0", body.replace("paid", "created"), now),
                        standard(
                                "msg_object",
                                "{\"type\": \"plan.changed\", \"data\": {\"amount\": {\"old\": 5}}}",
                                now),
                        standard("msg_array", "{\"type\": \"plans.deleted\", \"data\": [1, 2]}", now)),
                standard("msg_1", body, now - 1),
                standard("msg_1", body, now),
                List.of(standard("msg_3", body, now)),
                List.of(
                        json("billing", body).header("webhook-id", "msg_1"),
                        standard("msg_1", body, now).setHeader("webhook-id", "msg_2"),
                        standard("msg_1", body, now).setHeader("webhook-timestamp", "never"),
                        standard("msg_1", body, now - AN_HOUR)));
    }

    /** A proxy may change the case of header names. */
    HttpRequest.Builder standard(String id, String body, long time) throws Exception {
        return json("billing", body)
                .header("Webhook-Id", id)
                .header("webhook-timestamp", Long.toString(time))
                .header("webhook-signature", new Webhook(settings.getProperty("billing.secret")).sign(id, time, body));
    }

    /** GitHub's event for a new sponsorship, whose id is also that of the delivery. */
    HttpRequest.Builder sponsorship(String id) throws GeneralSecurityException {
        return gitHub(id, SPONSORSHIP.formatted(id));
    }

    /** A signed event of GitHub that books nothing, padded to this many bytes. */
    HttpRequest.Builder paddedPing(int bytes) throws GeneralSecurityException {
        String ping = "{\"zen\": \"Ping.\"}";
        return gitHub("d-padded", " ".repeat(bytes - ping.length()) + ping);
    }

    private Sender gitHub() throws GeneralSecurityException {
        String body = SPONSORSHIP.formatted("S-2");
        HttpRequest.Builder unsigned = json("github", body).header("X-GitHub-Delivery", "d-2");
        HttpRequest.Builder signed = gitHub("d-2", body);
        return new Sender(
                "S-2",
                "5.00",
                "idempotency_outbox",
                "202 ",
                true,
                List.of(gitHub("d-ping", "{\"zen\": \"Ping.\", \"hook_id\": 1}")),
                signed,
                signed,
                List.of(
                        signed.copy().setHeader("X-GitHub-Hook-ID", "2"),
                        gitHub("d-3", body.replace("created", "pending_cancellation")),
                        gitHub("d-4", body.replace("created", "cancelled"))),
                List.of(
                        unsigned,
                        unsigned.copy().header("X-Hub-Signature-256", "sha256=forged"),
                        signed.copy().POST(HttpRequest.BodyPublishers.ofString(body.replace("500", "900")))));
    }

    private HttpRequest.Builder gitHub(String delivery, String body) throws GeneralSecurityException {
        return json("github", body)
                .header("X-GitHub-Hook-ID", "1")
                .header("X-GitHub-Delivery", delivery)
                .header("X-Hub-Signature-256", "sha256=" + hmac(settings.getProperty("github.secret"), body));
    }

    /** A payment is pending, fails, and is then reported as paid in two notifications. */
    private Sender callback() throws GeneralSecurityException {
        String body = """
                {"notification": "n-1", "id": "P-1", "orderNo": "SO-7", "amount": 99.90, "status": "paid"}""";
        return new Sender(
                "SO-7",
                "99.90",
                "ledger",
                "200 success",
                false,
                List.of(callback(body.replace("paid", "pending")), callback(body.replace("paid", "failed"))),
                callback(body),
                callback(body),
                List.of(callback(body.replace("n-1", "n-2"))),
                List.of(json("callbacks/acme", body), callback(body).setHeader("X-Signature", "00")));
    }

    HttpRequest.Builder callback(String body) throws GeneralSecurityException {
        return json("callbacks/acme", body)
                .header("X-Signature", hmac(settings.getProperty("callbacks.secret.acme"), body));
    }

    private Sender alipay(String order, String paid, String... laterStatuses) throws GeneralSecurityException {
        String app = settings.getProperty("alipay.app-id");
        String first = notification(app, order, paid, "10:00:00");
        List<HttpRequest.Builder> later = new ArrayList<>();
        for (String status : laterStatuses) {
            later.add(form(notification(app, order, status, "11:00:00")));
        }
        return new Sender(
                order,
                "9.90",
                "ledger",
                "200 success",
                false,
                List.of(form(notification(app, order, "WAIT_BUYER_PAY", "09:59:00"))),
                form(first),
                form(notification(app, order, paid, "10:04:00")),
                later,
                List.of(
                        form(first.replace("9.90", "0.01")),
                        form("total_amount=0.01&" + first),
                        form(first.replaceAll("&sign=.*", "")),
                        form(notification("another-merchant", order, paid, "10:00:00"))));
    }

    private HttpRequest.Builder form(String body) {
        return server.post("alipay", "application/x-www-form-urlencoded; charset=GBK", body);
    }

    private String notification(String app, String order, String status, String time) throws GeneralSecurityException {
        Map<String, String> fields = new TreeMap<>(Map.of(
                "app_id",
                app,
                "charset",
                "GBK",
                "notify_id",
                order + status,
                "notify_time",
                "2026-01-01 " + time,
                "out_trade_no",
                order,
                "subject",
                "\u8336\u53f6",
                "total_amount",
                "9.90",
                "trade_no",
                "2026010122001" + order.replace("SO-", ""),
                "trade_status",
                status));
        StringJoiner signed = new StringJoiner("&");
        StringJoiner sent = new StringJoiner("&");
        fields.forEach((name, value) -> {
            signed.add(name + "=" + value);
            sent.add(name + "=" + URLEncoder.encode(value, GBK));
        });
        Signature rsa = Signature.getInstance("SHA256withRSA");
        rsa.initSign(alipayKeys.getPrivate());
        rsa.update(signed.toString().getBytes(GBK));
        return sent + "&sign_type=RSA2&sign="
                + URLEncoder.encode(Base64.getEncoder().encodeToString(rsa.sign()), GBK);
    }
}
