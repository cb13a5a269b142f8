// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Cookie;

/**
 * Identifies a header or a cookie of a request by its name.
 *
 * @param kind "header" or "cookie"; these words are hashed into stored fingerprints, so they must not change
 * @param name the name, in lower case for a header
 */
record HeaderOrCookie(String kind, String name) implements Comparable<HeaderOrCookie> {
    private static final Comparator<HeaderOrCookie> ORDER =
            Comparator.comparing(HeaderOrCookie::kind).thenComparing(HeaderOrCookie::name);

    static HeaderOrCookie header(String name) {
        return new HeaderOrCookie("header", name.strip().toLowerCase(Locale.ROOT));
    }

    static HeaderOrCookie cookie(String name) {
        return new HeaderOrCookie("cookie", name.strip());
    }

    static Stream<HeaderOrCookie> all(String[] headers, String[] cookies) {
        return Stream.concat(
                Arrays.stream(headers).map(HeaderOrCookie::header),
                Arrays.stream(cookies).map(HeaderOrCookie::cookie));
    }

    boolean isHeader() {
        return kind.equals("header");
    }

    /**
     * Returns the value of this header or cookie in the request, or empty if it is absent. Several lines of one header
     * are joined with commas, as a proxy would join them.
     */
    Optional<String> value(ContainerRequestContext request) {
        if (!isHeader()) {
            return Optional.ofNullable(request.getCookies().get(name)).map(Cookie::getValue);
        }
        List<String> lines = request.getHeaders().get(name);
        return lines == null || lines.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", lines));
    }

    @Override
    public int compareTo(HeaderOrCookie other) {
        return ORDER.compare(this, other);
    }
}
