// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.problem;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.Refusal;

/**
 * Serves a page for each problem type, so that the {@code type} URLs work without any configuration. It is a filter and
 * not a resource, because an application that lists its resources itself would not list this class.
 */
@Provider
@PreMatching
@ApplicationScoped
public class ProblemPages implements ContainerRequestFilter {
    private static final Set<String> METHODS = Set.of(HttpMethod.GET, HttpMethod.HEAD);

    @Override
    public void filter(ContainerRequestContext request) {
        String path = request.getUriInfo().getPath();
        int start = path.startsWith("/") ? 1 : 0;
        if (path.startsWith(ProblemDocument.PATH, start) && METHODS.contains(request.getMethod())) {
            page(path.substring(start + ProblemDocument.PATH.length())).ifPresent(request::abortWith);
        }
    }

    private static Optional<Response> page(String id) {
        return Arrays.stream(Refusal.values())
                .filter(refusal -> refusal.id().equals(id))
                .findFirst()
                .map(ProblemPages::explanation);
    }

    private static Response explanation(Refusal refusal) {
        String text =
                ProblemDocument.title(refusal) + "\n\nHTTP status " + refusal.status() + ". " + refusal.detail() + "\n";
        return Response.ok(text).type("text/plain;charset=UTF-8").build();
    }
}
