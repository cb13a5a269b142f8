// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.caller;

import java.net.URI;
import java.security.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    /** This is enough to leave out any two of forty headers. */
    private static final int MOST_SUBSETS = 1000;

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
            texts.addAll(describeGuest(request, Set.of()));
        }
        return texts;
    }

    /**
     * Returns texts that can have named another guest, if this request is a guest's, too. A record shows that it belongs
     * to a guest only through the digest of that guest's request. So these are the texts of this request with some of its
     * headers left out, the fewest first.
     */
    public static Stream<String> describeOtherGuests(
            ContainerRequestContext request, String operation, HttpBridge bridge) {
        Credentials credentials = new Credentials(request);
        if (!resolveName(credentials, operation, bridge).equals(Optional.of(""))) {
            return Stream.empty();
        }
        Set<String> names = new TreeSet<>(Credentials.headersOf(request).keySet());
        names.addAll(credentials.arrivedHeaders().keySet());
        return listSubsets(names).stream().flatMap(omitted -> describeGuest(request, omitted).stream());
    }

    private static List<SortedSet<String>> listSubsets(Set<String> names) {
        List<SortedSet<String>> subsets = new ArrayList<>(List.of(new TreeSet<>()));
        for (int next = 0; next < subsets.size() && subsets.size() < MOST_SUBSETS; next++) {
            SortedSet<String> smaller = subsets.get(next);
            for (String name : names) {
                if (smaller.isEmpty() || name.compareTo(smaller.last()) > 0) {
                    subsets.add(new TreeSet<>(smaller));
                    subsets.getLast().add(name);
                }
            }
        }
        return subsets;
    }

    private static List<String> describeGuest(ContainerRequestContext request, Set<String> omitted) {
        URI url = request.getUriInfo().getRequestUri();
        Map<String, List<String>> headers = Credentials.headersOf(request);
        Map<String, List<String>> arrived = new TreeMap<>(new Credentials(request).arrivedHeaders());
        headers.keySet().removeAll(omitted);
        arrived.keySet().removeAll(omitted);
        return List.of(
                "request " + url.getRawPath() + "?" + url.getRawQuery() + " " + headers + " " + arrived,
                "client " + url.getRawQuery() + " " + lasting(headers));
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
