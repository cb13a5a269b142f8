// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.caller;

import java.net.URI;
import java.security.Principal;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;

import io.idempotent.internal.bridge.AuthorizationHeader;
import io.idempotent.internal.bridge.RequestKey;
import io.idempotent.internal.bridge.RequestSender;
import io.idempotent.internal.bridge.ResponseLimit;

/** Tells the core jar who has sent a JAX-RS request. It reads nothing until an idempotent call asks. */
public final class Credentials implements RequestSender {
    private static final String ARRIVED_HEADERS = "io.idempotent.jaxrs.arrived-headers";
    private static final String ARRIVED_AUTHORIZATION = "io.idempotent.jaxrs.arrived-authorization";
    private static final String CLIENT_CERTIFICATES = "jakarta.servlet.request.X509Certificate";

    private final ContainerRequestContext request;
    private final Sender sender;
    private final RequestKey key;
    private final ResponseLimit responseLimit;

    private record Headers(Map<String, List<String>> values) {}

    /** Wraps a request whose filters have run. This must happen in a request filter. */
    Credentials(ContainerRequestContext request) {
        this(request, RequestKey.NONE, ResponseLimit.NONE);
    }

    /** Wraps such a request for the beans that it calls, which may use its key. */
    public Credentials(ContainerRequestContext request, RequestKey key, ResponseLimit responseLimit) {
        this.key = key;
        this.responseLimit = responseLimit;
        this.request = request;
        this.sender = Sender.of(request);
    }

    /** Saves the header {@code Authorization} before the application's request filters, which may remove it. */
    public static void rememberAuthorization(ContainerRequestContext request) {
        String header = request.getHeaderString(HttpHeaders.AUTHORIZATION);
        if (header != null) {
            request.setProperty(ARRIVED_AUTHORIZATION, header);
        }
    }

    /** Saves all headers before those filters, because they tell the guests of a resource method apart. */
    public static void rememberHeaders(ContainerRequestContext request) {
        request.setProperty(ARRIVED_HEADERS, new Headers(headersOf(request)));
    }

    @Override
    public Optional<Principal> principal() {
        return sender.principal();
    }

    @Override
    public boolean awaitsAuthentication() {
        return sender.awaitsAuthentication();
    }

    @Override
    public RequestKey key() {
        return key;
    }

    @Override
    public ResponseLimit responseLimit() {
        return responseLimit;
    }

    @Override
    public Optional<String> credential() {
        String header = request.getProperty(ARRIVED_AUTHORIZATION) instanceof String arrived
                ? arrived
                : request.getHeaderString(HttpHeaders.AUTHORIZATION);
        return Optional.ofNullable(header).flatMap(AuthorizationHeader::toCredential);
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
