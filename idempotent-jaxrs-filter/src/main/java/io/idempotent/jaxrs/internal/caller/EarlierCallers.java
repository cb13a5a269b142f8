// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.caller;

import java.security.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

import jakarta.ws.rs.container.ContainerRequestContext;

import io.idempotent.IdempotencyException;
import io.idempotent.internal.cdi.HttpBridge;

/**
 * Describes a request's caller as the releases before 2.0 did. They stored the digest of one of these texts inside a
 * response, and gave that response only to the same caller.
 */
public final class EarlierCallers {
    /** Matches the names of the headers that those releases expected to change between retries. */
    private static final Pattern PER_ATTEMPT = Pattern.compile(
            "host|date|via|te|expect|connection|keep-alive|upgrade|http2-settings|transfer-encoding|user-agent|b3"
                    + "|baggage|forwarded|x-real-ip|x-forwarded-(for|host|port|proto|server)|cf-(ray|connecting-ip)"
                    + "|(accept|content-|x-b3-|x-datadog-|x-envoy-).*|.*(trace|span-?id|request-?(id|start)"
                    + "|correlation|retry|attempt|deliver|transmission|time|nonce|signature|telemetry).*");

    private EarlierCallers() {}

    /**
     * Returns each text that can have named the sender of a request.
     *
     * @param digest computes the digest that a record has of a text
     */
    public static List<String> describe(
            ContainerRequestContext request, String operation, HttpBridge bridge, UnaryOperator<String> digest) {
        Credentials credentials = new Credentials(request);
        String query = request.getUriInfo().getRequestUri().getRawQuery();
        String login =
                digest.apply("caller " + Sender.of(request).principalName()) + " " + credentials.readCertifiedKey();
        List<String> texts = new ArrayList<>();
        texts.add("credentials " + login + " " + query + " " + lasting(credentials.arrivedHeaders()));
        Optional<String> name = resolveName(credentials, operation, bridge);
        name.ifPresent(known -> texts.add("caller " + known));
        if (name.orElse("").isEmpty()) {
            texts.add("request " + credentials.describeUrlAndHeaders());
            texts.add("client " + query + " " + lasting(Credentials.headersOf(request)));
        }
        return texts;
    }

    private static Map<String, List<String>> lasting(Map<String, List<String>> headers) {
        Map<String, List<String>> lasting = new TreeMap<>(headers);
        lasting.keySet().removeIf(PER_ATTEMPT.asMatchPredicate());
        return lasting;
    }

    /** Returns the caller's name, "" for a guest, or empty for a user without a name, who is not taken for a guest. */
    private static Optional<String> resolveName(Credentials credentials, String operation, HttpBridge bridge) {
        Optional<Principal> user = Optional.empty();
        try {
            user = credentials.principal();
            String name = resolveNameOrEmpty(user, operation, bridge);
            boolean isNameless = name.isEmpty() && user.isPresent() && bridge.isNameless(operation, user.get());
            return isNameless ? Optional.empty() : Optional.of(name);
        } catch (RuntimeException guest) {
            // A PrincipalResolver may throw for a request without authentication, such as a webhook.
            return user.isPresent() ? Optional.empty() : Optional.of("");
        }
    }

    private static String resolveNameOrEmpty(Optional<Principal> user, String operation, HttpBridge bridge) {
        try {
            return bridge.sender(operation, user);
        } catch (IdempotencyException withoutName) {
            return "";
        }
    }
}
