// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.http;

import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.idempotent.KeyType;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.types.DeclaredTypes;

/**
 * Warns of idempotent resource methods that have the same HTTP method and path, and differ only in their media types. A
 * client sees one endpoint, but the same key would run each of the methods once. This class is thread-safe.
 */
public final class RouteCheck {
    private static final String REST = "jakarta.ws.rs.";

    private final Map<String, BeanMethod> byRoute = new ConcurrentHashMap<>();

    /**
     * Registers a resource method, and warns if an earlier one has the same HTTP method and path but other media types.
     * Methods with {@code type = TOKEN} are skipped: a one-time token can be used only once across all operations, so
     * it cannot run both methods.
     */
    public void add(BeanMethod method, Definition definition, Findings findings) {
        if (!method.needsKey() || definition.type() == KeyType.TOKEN) {
            return;
        }
        BeanMethod other = byRoute.putIfAbsent(route(method), method);
        if (other != null && !mediaTypes(other).equals(mediaTypes(method))) {
            findings.warn(new Problem(
                    Message.ROUTES_DIFFER_BY_MEDIA_TYPE,
                    Problem.place(method.method()),
                    "differs from " + Problem.place(other.method())
                            + " only in its media types, so one key runs each of them once. Write one method with all types in"
                            + " @Produces and @Consumes, or move @Idempotent to a bean that both call"
                            + Problem.HIDES_RECORDS));
        }
    }

    /**
     * Returns the HTTP method and the URL path of a resource method as a normalized string, so that two endpoints can
     * be compared. A sub-resource class has no {@code @Path} of its own, so its class name stands in for that part of
     * the path.
     */
    private static String route(BeanMethod method) {
        String path = ofClass(method, "Path").orElse(method.beanClass().getName()) + "/"
                + ofMethod(method, "Path").orElse("");
        return (ofMethod(method, "HttpMethod").orElse("") + "/" + path + "/")
                .replaceAll("\\{\\s*[\\w.-]+\\s*", "{")
                .replaceAll("/+", "/");
    }

    private static List<Optional<String>> mediaTypes(BeanMethod method) {
        return Stream.of("Produces", "Consumes")
                .map(annotation -> ofMethod(method, annotation).or(() -> ofClass(method, annotation)))
                .toList();
    }

    private static Optional<String> ofMethod(BeanMethod method, String annotation) {
        return BeanMethod.value(REST + annotation, method.declarations().toArray(AnnotatedElement[]::new));
    }

    private static Optional<String> ofClass(BeanMethod method, String annotation) {
        return BeanMethod.value(
                REST + annotation, DeclaredTypes.hierarchy(method.beanClass()).toArray(AnnotatedElement[]::new));
    }
}
