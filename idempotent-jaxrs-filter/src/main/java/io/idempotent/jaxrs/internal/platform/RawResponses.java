// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.lang.reflect.Type;
import java.util.stream.Stream;

/** Recognizes the types through which an application can write to its client without passing a response filter. */
@Workaround(
        product = "Jersey, RESTEasy, Quarkus REST, Helidon",
        versions = "3.1, 6.2, 3.33, 4.2",
        test = "StatusOnlyTest#methodThatCanShowMoreUnseen_isRejectedAtTheCall")
public final class RawResponses {
    private RawResponses() {}

    /** Returns whether the type is one of those, or provides one as its type argument. */
    public static boolean isReachedThrough(Type type) {
        return Stream.of(
                        "jakarta.servlet.ServletResponse",
                        "jakarta.servlet.http.HttpServletResponse",
                        "jakarta.ws.rs.sse.SseEventSink",
                        "org.glassfish.grizzly.http.server.Response",
                        "org.jboss.resteasy.spi.HttpResponse",
                        "org.jboss.resteasy.reactive.server.spi.ServerRequestContext",
                        "io.vertx.core.http.HttpServerResponse",
                        "io.vertx.ext.web.RoutingContext",
                        "io.helidon.webserver.http.ServerResponse")
                .anyMatch(type.getTypeName()::contains);
    }
}
