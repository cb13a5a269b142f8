// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.http;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.ProblemReport;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.types.DeclaredTypes;

/**
 * Reports a method that replies through a parameter. The library stores only what a method returns or throws, so the
 * client of a duplicate gets an empty success, or waits until its timeout.
 *
 * <p>A parameter alone causes only a warning, because the method may merely read it, or report its progress to it.
 */
public final class ReplyParameterCheck {
    private static final String SERVLET_RESPONSE = "an HttpServletResponse";
    private static final String OBSERVER = "a StreamObserver";
    private static final String EVENT_SINK = "an SseEventSink";

    /** An endpoint that replies through one of these has no result. Beside a result, they can only report progress. */
    private static final Set<String> STREAMS = Set.of(OBSERVER, EVENT_SINK);

    /** Maps each type that carries a reply to its name in the message. The types' libraries are optional. */
    private static final Map<String, String> CARRIERS = Map.ofEntries(
            Map.entry("io.grpc.stub.StreamObserver", OBSERVER),
            Map.entry("jakarta.servlet.http.HttpServletResponse", SERVLET_RESPONSE),
            Map.entry("jakarta.ws.rs.container.AsyncResponse", "an AsyncResponse"),
            Map.entry("jakarta.ws.rs.sse.SseEventSink", EVENT_SINK),
            Map.entry("jakarta.xml.ws.Holder", "a Holder"));

    private static final String MOVE_TO_A_BEAN =
            "a duplicate gets an empty response or none, and an error that is written there counts as a success. If the"
                    + " parameter carries no part of the response, suppress this warning. Otherwise move @Idempotent and"
                    + " the transaction to a bean that returns the result, and respond in its caller (docs/tasks/rpc.md)"
                    + Problem.HIDES_RECORDS;

    private ReplyParameterCheck() {}

    public static void check(BeanMethod method, Definition definition, ProblemReport check) {
        if (definition.isForRequests()) {
            // The HTTP filter sees what JAX-RS sends, so only the servlet API bypasses it.
            String text = text(SERVLET_RESPONSE, "return a Response");
            boolean isPossible = carriers(method).anyMatch(SERVLET_RESPONSE::equals);
            check.rejectOrWarnIf(method.respondsByServlet(), isPossible, Message.REPLY_THROUGH_PARAMETER, text);
        } else if (returnsWithoutRunning(definition)) {
            carriers(method)
                    .filter(carrier -> !STREAMS.contains(carrier) || !returnsItsResult(method))
                    .forEach(carrier ->
                            check.warnIf(true, Message.REPLY_THROUGH_PARAMETER, text(carrier, MOVE_TO_A_BEAN)));
        }
    }

    /** Returns whether a duplicate can return without running the method. Otherwise it runs, or gets an exception. */
    static boolean returnsWithoutRunning(Definition definition) {
        return definition.whenSucceeded() == WhenSucceeded.REPLAY || definition.whenInProgress() == WhenInProgress.SKIP;
    }

    /** Returns whether the method has a result of its own. A streaming gRPC method returns another carrier instead. */
    private static boolean returnsItsResult(BeanMethod method) {
        Class<?> result = DeclaredTypes.raw(method.result());
        return result != void.class
                && result != Void.class
                && carriers(Stream.of(result)).findAny().isEmpty();
    }

    private static Stream<String> carriers(BeanMethod method) {
        return carriers(method.parameterTypes());
    }

    private static Stream<String> carriers(Stream<Class<?>> types) {
        return types.flatMap(type -> DeclaredTypes.hierarchy(type).stream())
                .map(type -> CARRIERS.get(type.getName()))
                .filter(Objects::nonNull);
    }

    private static String text(String carrier, String advice) {
        return "what is written to " + carrier + " cannot be replayed; " + advice;
    }
}
