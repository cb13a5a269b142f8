// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.logins;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.idempotent.it.scenarios.logins.Account;
import io.idempotent.testing.Loopback;

/** A mock OpenID provider on loopback. It signs JWTs, publishes its key, and introspects its opaque tokens. */
final class IdentityProvider implements AutoCloseable {
    private static final String KEY_ID = "test";
    private static final Duration LIFETIME = Duration.ofHours(1);

    private final KeyPair keys;
    private final HttpServer server;
    private final Map<String, Account> opaqueTokens = new ConcurrentHashMap<>();

    IdentityProvider() throws GeneralSecurityException, IOException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        keys = generator.generateKeyPair();
        server = HttpServer.create(new InetSocketAddress(Loopback.address(), 0), 0);
        server.createContext("/.well-known/openid-configuration", exchange -> respond(exchange, describe()));
        server.createContext("/keys", exchange -> respond(exchange, listKeys()));
        server.createContext("/introspect", exchange -> respond(exchange, introspect(exchange)));
        server.start();
    }

    String issuer() {
        return "http://" + Loopback.HOST + ":" + server.getAddress().getPort();
    }

    /** Returns the value for {@code mp.jwt.verify.publickey}. */
    String publicKey() {
        String key = Base64.getEncoder().encodeToString(keys.getPublic().getEncoded());
        return "-----BEGIN PUBLIC KEY-----\n" + key + "\n-----END PUBLIC KEY-----";
    }

    /** Returns a new JWT at each call, as a client that has refreshed its token would send. */
    String signJwt(Account account) {
        return signJwt(account, Instant.now());
    }

    String signExpiredJwt(Account account) {
        return signJwt(account, Instant.now().minus(LIFETIME.multipliedBy(2)));
    }

    /** Returns the JWT of another person, who has the account's name. */
    String signJwtOfNamesake(Account account) {
        return sign(claims(account, Instant.now()).add("sub", "another " + account.userName()));
    }

    String issueOpaqueToken(Account account) {
        String token = UUID.randomUUID().toString();
        opaqueTokens.put(token, account);
        return token;
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private String signJwt(Account account, Instant issued) {
        return sign(claims(account, issued));
    }

    private String sign(JsonObjectBuilder claims) {
        JsonObject header = Json.createObjectBuilder(Map.of("alg", "RS256", "typ", "JWT", "kid", KEY_ID))
                .build();
        String content = encode(header) + "." + encode(claims.build());
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(keys.getPrivate());
            signature.update(content.getBytes(StandardCharsets.US_ASCII));
            return content + "." + encode(signature.sign());
        } catch (GeneralSecurityException unsupported) {
            throw new IllegalStateException(unsupported);
        }
    }

    private JsonObjectBuilder claims(Account account, Instant issued) {
        return Json.createObjectBuilder()
                .add("iss", issuer())
                .add("jti", UUID.randomUUID().toString())
                .add("sub", account.userName())
                .add("upn", account.userName())
                .add("groups", Json.createArrayBuilder(account.roles()))
                .add("iat", issued.getEpochSecond())
                .add("exp", issued.plus(LIFETIME).getEpochSecond());
    }

    private JsonObjectBuilder describe() {
        return Json.createObjectBuilder()
                .add("issuer", issuer())
                .add("jwks_uri", issuer() + "/keys")
                .add("token_endpoint", issuer() + "/token")
                .add("introspection_endpoint", issuer() + "/introspect");
    }

    private JsonObjectBuilder listKeys() {
        RSAPublicKey key = (RSAPublicKey) keys.getPublic();
        JsonObjectBuilder jwk = Json.createObjectBuilder(Map.of("kty", "RSA", "alg", "RS256", "kid", KEY_ID))
                .add("n", encode(key.getModulus()))
                .add("e", encode(key.getPublicExponent()));
        return Json.createObjectBuilder().add("keys", Json.createArrayBuilder().add(jwk));
    }

    private JsonObjectBuilder introspect(HttpExchange exchange) throws IOException {
        String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.US_ASCII);
        Account account = opaqueTokens.get(form.replaceFirst("(?:.*&)?token=([^&]*).*", "$1"));
        if (account == null) {
            return Json.createObjectBuilder().add("active", false);
        }
        return claims(account, Instant.now())
                .add("active", true)
                .add("username", account.userName())
                .add("scope", String.join(" ", account.roles()));
    }

    private static void respond(HttpExchange exchange, JsonObjectBuilder json) throws IOException {
        try (exchange) {
            byte[] body = json.build().toString().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static String encode(JsonObject json) {
        return encode(json.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** A JSON web key has its numbers without the sign byte. */
    private static String encode(BigInteger number) {
        byte[] signed = number.toByteArray();
        return encode(signed[0] == 0 ? Arrays.copyOfRange(signed, 1, signed.length) : signed);
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
