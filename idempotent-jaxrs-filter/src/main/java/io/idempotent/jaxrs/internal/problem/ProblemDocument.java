// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.problem;

import java.time.Duration;
import java.util.Locale;

import jakarta.json.spi.JsonProvider;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

import io.idempotent.IdempotencyException;
import io.idempotent.KeyInvalidException;
import io.idempotent.Refusal;
import io.idempotent.jaxrs.Rejection;
import io.idempotent.jaxrs.internal.request.KeyHeader;

/**
 * Renders rejections as RFC 9457 problem documents, whose {@code type} is the URL of a page that explains the problem.
 */
public final class ProblemDocument {
    /**
     * The path, relative to the application's URL, under which {@link ProblemPages} serves the pages of the problem
     * types.
     */
    public static final String PATH = "idempotent/problems/";

    /** The JSON provider is cached, because looking it up takes longer than writing a document. */
    public static final JsonProvider JSON = JsonProvider.provider();

    /**
     * The {@code WWW-Authenticate} header of a 401 response. RFC 9110 requires that header. The Bearer scheme is used
     * because browsers open no login dialog for it, and it has a realm because RFC 6750 requires at least one
     * parameter.
     */
    private static final String CHALLENGE = "Bearer realm=\"api\"";

    private ProblemDocument() {}

    /**
     * Returns the problem document for a rejected request.
     *
     * @param rejected the reason why the request is rejected
     * @param base the prefix of the problem type's URL
     */
    public static Response of(IdempotencyException rejected, String base) {
        Rejection rejection = rejection(rejected);
        // The entity is a string, because not every server can write a JSON object as application/problem+json.
        String body = JSON.createObjectBuilder()
                .add("type", base + rejection.code())
                .add("code", rejection.code())
                .add("title", rejection.title())
                .add("status", rejection.status())
                .add("detail", rejection.detail())
                .build()
                .toString();
        Response.ResponseBuilder response = Response.status(rejection.status())
                .type("application/problem+json")
                .entity(body);
        rejection.retryAfter().ifPresent(delay -> response.header(HttpHeaders.RETRY_AFTER, delay.toSeconds()));
        if (rejection.status() == Response.Status.UNAUTHORIZED.getStatusCode()) {
            response.header(HttpHeaders.WWW_AUTHENTICATE, CHALLENGE);
        }
        return response.build();
    }

    /**
     * Returns a problem document for an error that is not the rejection of an idempotent call. It has no {@code type},
     * because the status describes the problem.
     *
     * @param status the HTTP status
     * @param detail an explanation of what the caller can do
     */
    public static Response of(int status, String detail) {
        Response.Status known = Response.Status.fromStatusCode(status);
        String body = JSON.createObjectBuilder()
                .add("code", code(known))
                .add("title", known.getReasonPhrase())
                .add("status", status)
                .add("detail", detail)
                .build()
                .toString();
        return Response.status(status)
                .type("application/problem+json")
                .entity(body)
                .build();
    }

    static Rejection rejection(IdempotencyException rejected) {
        Refusal refusal = rejected.refusal();
        return new Rejection(
                rejected.operation(),
                refusal.id(),
                refusal.status(),
                title(refusal),
                detail(rejected),
                rejected.repeatAfter().map(delay -> Duration.ofSeconds(seconds(delay))));
    }

    static String code(Response.Status status) {
        return status.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String detail(IdempotencyException rejected) {
        String detail = rejected.refusal().detail();
        if (!(rejected instanceof KeyInvalidException key) || !KeyHeader.isPart(key.part())) {
            return detail;
        }
        return rejected.refusal() == Refusal.KEY_MISSING
                ? detail + " Send a key " + key.part() + "."
                : "The key is too long or malformed. Send one key " + key.part() + ": up to " + KeyHeader.LONGEST_KEY
                        + " printable ASCII characters, in quotes.";
    }

    private static long seconds(Duration delay) {
        return Math.max(1, delay.plusNanos(999_999_999).toSeconds());
    }

    static String title(Refusal refusal) {
        String words = refusal.id().replace('-', ' ');
        return words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1);
    }
}
