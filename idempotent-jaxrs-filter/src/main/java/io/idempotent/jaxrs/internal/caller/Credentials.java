// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.caller;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;

import io.idempotent.internal.bridge.RequestKey;
import io.idempotent.internal.bridge.RequestSender;

/** Tells the core jar who has sent a JAX-RS request. It reads nothing until an idempotent call asks. */
public final class Credentials implements RequestSender {
    private static final String ARRIVED_HEADERS = "io.idempotent.jaxrs.arrived-headers";
    private static final String CLIENT_CERTIFICATES = "jakarta.servlet.request.X509Certificate";
    private static final String BASIC = "Basic ";

    /** From this length on, a password is too long to guess, and can be the API key of one of many callers. */
    private static final int SHORTEST_API_KEY = 20;

    private final ContainerRequestContext request;
    private final Sender sender;
    private final RequestKey key;

    private record Headers(Map<String, List<String>> values) {}

    /** Wraps a request whose filters have run. This must happen in a request filter. */
    Credentials(ContainerRequestContext request) {
        this(request, RequestKey.NONE);
    }

    /** Wraps such a request for the beans that it calls, which may use its key. */
    public Credentials(ContainerRequestContext request, RequestKey key) {
        this.key = key;
        this.request = request;
        this.sender = Sender.of(request);
    }

    /** Saves the headers before the application's request filters, which may remove the one that names the caller. */
    public static void rememberHeaders(ContainerRequestContext request) {
        request.setProperty(ARRIVED_HEADERS, new Headers(headersOf(request)));
    }

    @Override
    public Optional<Principal> principal() {
        return sender.principal();
    }

    @Override
    public RequestKey key() {
        return key;
    }

    @Override
    public Optional<String> credential() {
        return Optional.ofNullable(arrivedHeaders().get("authorization"))
                .map(lines -> String.join(",", lines))
                .or(() -> Optional.ofNullable(request.getHeaderString(HttpHeaders.AUTHORIZATION)))
                .filter(header -> !header.isBlank())
                .map(Credentials::withoutShortPassword);
    }

    /** A hash of the credential is stored, and the hash of a short password could be tested against guesses. */
    private static String withoutShortPassword(String header) {
        if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return header;
        }
        try {
            byte[] decoded =
                    Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
            String login = new String(decoded, StandardCharsets.ISO_8859_1);
            int colon = login.indexOf(':');
            // An API key can be sent as the password of an empty or fixed user, and is then all that names the caller.
            boolean mayBeApiKey = colon <= 0 || login.length() - colon > SHORTEST_API_KEY;
            return mayBeApiKey ? header : BASIC + login.substring(0, colon);
        } catch (IllegalArgumentException noBase64) {
            return header;
        }
    }

    @Override
    public String describeRequest() {
        return describeUrlAndHeaders() + " " + readCertifiedKey();
    }

    /** Returns the URL, and the headers after and before the request filters. Records of 1.x have a hash of this text. */
    String describeUrlAndHeaders() {
        URI url = request.getUriInfo().getRequestUri();
        return url.getRawPath() + "?" + url.getRawQuery() + " " + headersOf(request) + " " + arrivedHeaders();
    }

    Map<String, List<String>> arrivedHeaders() {
        return request.getProperty(ARRIVED_HEADERS) instanceof Headers saved ? saved.values() : headersOf(request);
    }

    /** Returns the public key of the client certificate, or "" if the servlet container reports none. */
    String readCertifiedKey() {
        return request.getProperty(CLIENT_CERTIFICATES) instanceof Certificate[] chain && chain.length > 0
                ? HexFormat.of().formatHex(chain[0].getPublicKey().getEncoded())
                : "";
    }

    /** Returns a sorted copy of the headers, with their names in lower case. */
    static Map<String, List<String>> headersOf(ContainerRequestContext request) {
        Map<String, List<String>> copy = new TreeMap<>();
        request.getHeaders()
                .forEach((name, values) -> copy.put(name.toLowerCase(Locale.ROOT), new ArrayList<>(values)));
        return copy;
    }
}
