// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.client;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import jakarta.ws.rs.client.ClientRequestContext;

import io.idempotent.jaxrs.internal.log.Warnings;
import io.idempotent.jaxrs.internal.platform.Quarkus;

/**
 * Warns of, or fails, the outgoing requests of one client that have no idempotency key. A filter cannot know whether a
 * key was never set, or was lost when a retry moved to another thread. So a request fails only if a loss is likely: its
 * Rest Client method is asynchronous, has {@code @Retry}, and has sent a key before. Any other POST or PATCH without a
 * key causes a warning. Thread-safe.
 */
public final class MissingKeyCheck {
    /** Every MicroProfile Rest Client sets this request property to the interface method that was called. */
    private static final String INVOKED_METHOD = "org.eclipse.microprofile.rest.client.invokedMethod";

    private static final String RETRY = "org.eclipse.microprofile.faulttolerance.Retry";

    /**
     * The HTTP methods for which a missing key is reported. PUT and DELETE need no key, because HTTP defines them
     * as idempotent.
     */
    private static final Set<String> NEED_A_KEY = Set.of("POST", "PATCH");

    /**
     * The warnings that were already logged, so that each is logged only once. The set is static because some
     * applications build a new client for each call, and would otherwise get the warning on every call.
     */
    private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

    private final Set<Method> sentKeys = ConcurrentHashMap.newKeySet();
    private final String header;

    public MissingKeyCheck(String header) {
        this.header = header;
    }

    /** Remembers that the Rest Client method of this request has sent a key. */
    public void keySent(ClientRequestContext request) {
        invokedMethod(request).ifPresent(sentKeys::add);
    }

    /**
     * Warns of a request without a key, or fails it if it may be a retry that has lost its key.
     *
     * @throws IllegalStateException if the request must not be sent
     */
    public void keyMissing(ClientRequestContext request) {
        if (!NEED_A_KEY.contains(request.getMethod())) {
            return;
        }
        Optional<Method> method = invokedMethod(request);
        String place = method.map(known -> known.getDeclaringClass().getName() + "#" + known.getName())
                .orElse("JAX-RS client");
        if (method.filter(sentKeys::contains)
                .filter(MissingKeyCheck::retriesOnOtherThreads)
                .isPresent()) {
            throw new IllegalStateException("IDEMPOTENT-177 " + place + ": the request was not sent, because its thread"
                    + " has no OutgoingKey and an earlier try may have taken effect; pass the key as a parameter with"
                    + " @HeaderParam(\"" + header + "\")"
                    + ". It must be the first try's key, because a new one would repeat the effect");
        }
        String message = "a request is sent without the header " + header
                + ", because its thread has no OutgoingKey, so a retry can take effect twice; set the header"
                + " yourself, for example with @HeaderParam, or give the client an OutgoingKey.executor. Remove"
                + " OutgoingKeyFilter only from a client whose requests are safe to repeat. See"
                + " docs/reference/http.md#clients";
        if (LOGGED.add(place + message)) {
            Warnings.log("IDEMPOTENT-176", place, message, null);
        }
    }

    private static Optional<Method> invokedMethod(ClientRequestContext request) {
        return request.getProperty(INVOKED_METHOD) instanceof Method method ? Optional.of(method) : Optional.empty();
    }

    private static boolean retriesOnOtherThreads(Method method) {
        Class<?> result = method.getReturnType();
        boolean isAsynchronous = CompletionStage.class.isAssignableFrom(result)
                || Future.class.isAssignableFrom(result)
                || Quarkus.isUni(result);
        return isAsynchronous
                && Stream.of(method.getAnnotations(), method.getDeclaringClass().getAnnotations())
                        .flatMap(Arrays::stream)
                        .map(Annotation::annotationType)
                        .anyMatch(type -> type.getName().equals(RETRY));
    }
}
