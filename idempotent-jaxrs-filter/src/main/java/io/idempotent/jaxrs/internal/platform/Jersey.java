// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import org.jspecify.annotations.Nullable;

/** Workarounds for Jersey, the runtime of Payara, GlassFish and Helidon. */
public final class Jersey {
    private Jersey() {}

    /**
     * Returns whether the HTTP status is unpredictable when an asynchronous resource method completes without a result.
     * That is the case on Jersey, which sends 200 or 204 depending on a race between threads.
     */
    @Workaround(product = "Jersey", versions = "3.1", test = "SameResponseTest#laterResult_isTheSameEachTime")
    public static boolean hasUncertainEmptyStatus(ContainerRequestContext request) {
        return owns(request);
    }

    /**
     * Returns whether the entity is Jersey's {@code ChunkedOutput}. Jersey writes nothing of it at first, and later
     * writes each chunk as if it were a response of its own.
     */
    @Workaround(
            product = "Jersey",
            versions = "3.1",
            test = "ResponseStatusTest#responseInChunksOfJersey_isDoneAndGone")
    public static boolean isChunkedOutput(@Nullable Object entity) {
        Class<?> type = entity == null ? null : entity.getClass();
        while (type != null && !type.getName().equals("org.glassfish.jersey.server.ChunkedOutput")) {
            type = type.getSuperclass();
        }
        return type != null;
    }

    /** Returns whether the runtime reads form parameters from the body, and not from the servlet's parameters. */
    @Workaround(product = "Jersey", versions = "3.1", test = "ServerSuite#lateForm")
    public static boolean readsFormFromBody(ContainerRequestContext request) {
        return owns(request);
    }

    /**
     * Returns how many bytes of the request body the JAX-RS runtime may have consumed before the servlet container
     * parses a form. If the body arrives later than the headers, Jersey reads its first byte. Other runtimes read
     * nothing.
     */
    @Workaround(product = "Jersey", versions = "3.1", test = "ServerSuite#lateForm")
    public static int bytesReadAhead(ContainerRequestContext request) {
        return owns(request) ? 1 : 0;
    }

    /**
     * Returns whether the runtime closes the response's output stream only after the writer interceptors have returned,
     * as Jersey does. The body may then be incomplete when the interceptors return, because a stream wrapper such as
     * gzip writes its last bytes when it is closed.
     */
    @Workaround(product = "Jersey", versions = "3.1", test = "ServerSuite#sameResponses")
    public static boolean closesStreamLast(WriterInterceptorContext context) {
        return owns(context);
    }

    @Workaround(product = "Jersey", versions = "3.1", test = "ServerSuite#sameResponses")
    static boolean owns(Object standard) {
        return standard.getClass().getName().startsWith("org.glassfish.jersey.");
    }
}
