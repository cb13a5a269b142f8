// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyWriter;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import org.jboss.resteasy.reactive.common.PreserveTargetException;
import org.jboss.resteasy.reactive.server.core.ServerSerialisers;
import org.jboss.resteasy.reactive.server.spi.ServerHttpResponse;
import org.jboss.resteasy.reactive.server.spi.ServerMessageBodyWriter;
import org.jboss.resteasy.reactive.server.spi.ServerRequestContext;
import org.jspecify.annotations.Nullable;

/**
 * Lets the library's writer interceptor see the body of one response on Quarkus, without changing how the body is
 * written. As soon as any interceptor is present, Quarkus calls a writer's {@code writeTo} instead of its
 * {@code writeResponse}, which can give another body. So if the library's interceptors are the only ones, this class
 * calls the writer as Quarkus would without interceptors. Quarkus still chooses the content type and the writer, and
 * starts the interceptors.
 */
@Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#sameResponses")
final class QuarkusWrite {
    /**
     * Matches the class names of Quarkus's writers for files and streams. The library cannot copy what their
     * {@code writeResponse} sends, so it calls their {@code writeTo}, which sends the same bytes.
     */
    private static final Pattern OF_STREAMS = Pattern.compile(
            "org\\.jboss\\..*\\.(Server(File|Path)(Part)?BodyHandler|StreamingOutputMessageBodyWriter)");

    private static final Set<String> HEADER_SETTERS = Set.of("addResponseHeader", "setResponseHeader");

    /** The methods of Quarkus's connection by which a writer sends something that the library cannot copy. */
    private static final Set<String> BYPASSING =
            Set.of("write", "sendFile", "createResponseOutputStream", "setStatusCode");

    private final QuarkusResponse response;
    private final WriterInterceptorContext standard;
    private final Object original;
    private final LazyStream client;

    /** The headers that a writer has set directly on the connection. */
    private final MultivaluedMap<String, Object> ownHeaders = new MultivaluedHashMap<>();

    private volatile OutputStream body;

    private QuarkusWrite(QuarkusResponse response, WriterInterceptorContext standard) {
        this.response = response;
        this.standard = standard;
        this.original = standard.getEntity();
        this.client = new LazyStream(standard::getOutputStream);
        this.body = client;
    }

    /**
     * The innermost writer interceptor of one response. It calls {@code observer}, the library's interceptor, with a
     * context whose calls a new {@link QuarkusWrite} handles.
     */
    record Start(QuarkusResponse response, WriterInterceptor observer) implements WriterInterceptor {
        @Override
        public void aroundWriteTo(WriterInterceptorContext standard) throws IOException {
            List<WriterInterceptor> others = response.interceptors();
            response.setInterceptors(others);
            QuarkusWrite write = new QuarkusWrite(response, standard);
            observer.aroundWriteTo(Reflection.proxy(
                    WriterInterceptorContext.class,
                    (self, method, arguments) -> others.isEmpty()
                            ? write.invokeAlone(method, arguments)
                            : write.invokeWithMediaType(method, arguments)));
        }
    }

    /**
     * Forwards a method call to Quarkus's interceptor context. If Quarkus has chosen the content type itself, that
     * context returns null from {@code getMediaType}, so this method returns the chosen type instead.
     */
    private @Nullable Object invokeWithMediaType(Method method, Object[] arguments) {
        return method.getName().equals("getMediaType") && standard.getMediaType() == null
                ? mediaType().map(response::label).orElse(null)
                : Reflection.invoke(method, standard, arguments);
    }

    private Optional<MediaType> mediaType() {
        return Optional.ofNullable(response.context().getResponseMediaType());
    }

    private @Nullable Object invokeAlone(Method method, Object[] arguments) {
        return switch (method.getName()) {
            case "getOutputStream" -> body;
            case "setOutputStream" -> {
                body = (OutputStream) arguments[0];
                yield null;
            }
            case "getHeaders" -> headers();
            case "proceed" -> {
                proceed();
                yield null;
            }
            default -> invokeWithMediaType(method, arguments);
        };
    }

    private MultivaluedMap<String, Object> headers() {
        MultivaluedMap<String, Object> all = new MultivaluedHashMap<>(ownHeaders);
        all.putAll(response.context().getResponse().get().getHeaders());
        return all;
    }

    private void proceed() {
        QuarkusInternals.get().markDone(standard);
        if (collectCandidates().stream().noneMatch(this::writes)) {
            throw new jakarta.ws.rs.InternalServerErrorException(
                    "Could not find MessageBodyWriter for " + standard.getType());
        }
    }

    /**
     * Returns the message body writers to try for the entity, in order. Quarkus has already chosen one by the standard
     * {@code isWriteable} method. The writers that it skipped come first, because they may still accept the entity
     * through Quarkus's own overload of {@code isWriteable}.
     */
    @SuppressWarnings("ReferenceEquality") // An equal instance is still another one.
    private List<?> collectCandidates() {
        MediaType mediaType = mediaType().orElse(null);
        List<MessageBodyWriter<Object>> all =
                response.writers(standard.getEntity().getClass(), mediaType);
        if (standard.getEntity() != original) {
            return all;
        }
        List<Object> candidates = new ArrayList<>();
        for (MessageBodyWriter<Object> writer : all) {
            if (writer.isWriteable(
                    standard.getType(), standard.getGenericType(), standard.getAnnotations(), mediaType)) {
                break;
            }
            candidates.add(writer);
        }
        Object chosen = QuarkusInternals.read(QuarkusInternals.get().writer(), standard);
        candidates.add(chosen);
        candidates.addAll(all);
        return candidates;
    }

    private boolean writes(Object writer) {
        try {
            return ServerSerialisers.invokeWriter(
                    response.context(),
                    standard.getEntity(),
                    (MessageBodyWriter<?>) (body == client ? writer : observeWriter(writer)),
                    response.context().getDeployment().getSerialisers());
        } catch (IOException | RuntimeException failure) {
            // Quarkus has wrapped the writer's exception. Throw the original, because Quarkus wraps whatever the
            // interceptors throw once more.
            Throwable cause = failure.getCause();
            boolean isWrapper = failure instanceof PreserveTargetException;
            throw Reflection.<RuntimeException>rethrown(isWrapper && cause != null ? cause : failure);
        }
    }

    private Object observeWriter(Object writer) {
        boolean isDirect = response.writesDirectly(writer)
                && !OF_STREAMS.matcher(writer.getClass().getName()).matches();
        Class<?> contract = isDirect ? ServerMessageBodyWriter.class : MessageBodyWriter.class;
        return Reflection.proxy(contract, (self, method, arguments) -> {
            switch (method.getName()) {
                case "writeTo" -> {
                    arguments[arguments.length - 1] = body;
                    Reflection.invoke(method, writer, arguments);
                    body.close();
                }
                case "writeResponse" -> writeResponse(method, writer, arguments);
                default -> {
                    return Reflection.invoke(method, writer, arguments);
                }
            }
            return null;
        });
    }

    private void writeResponse(Method write, Object writer, Object[] given) {
        Object observed =
                Reflection.proxy(ServerRequestContext.class, (self, method, arguments) -> switch (method.getName()) {
                    case "getOrCreateOutputStream" -> body;
                    case "serverResponse" -> Reflection.proxy(ServerHttpResponse.class, this::invokeOnConnection);
                    default -> Reflection.invoke(method, response.context(), arguments);
                });
        try {
            Reflection.invoke(write, writer, given[0], given[1], observed);
        } catch (ClassCastException failure) {
            if (client.isUsed()) {
                throw failure;
            }
            // The writer was given a proxy of Quarkus's request context, and may have failed by casting the proxy to
            // the real class. Call the writer again with the real context. The library then gets no copy of the body.
            markBypassed();
            Reflection.invoke(write, writer, given);
        }
        if (!client.isUsed()) {
            markBypassed();
        }
    }

    @SuppressWarnings("ReferenceEquality") // An equal instance is still another one.
    private @Nullable Object invokeOnConnection(Object self, Method method, Object[] arguments) throws IOException {
        Optional<byte[]> whole = QuarkusResponse.wholeBody(method, arguments);
        if (whole.isPresent()) {
            client.mute();
            body.write(whole.get());
            body.close();
        } else if (HEADER_SETTERS.contains(method.getName()) && arguments[1] instanceof CharSequence value) {
            ownHeaders.add(arguments[0].toString(), value.toString());
        } else if (BYPASSING.contains(method.getName())) {
            markBypassed();
        }
        Object connection = response.context().serverResponse();
        Object result = Reflection.invoke(method, connection, arguments);
        return result == connection ? self : result;
    }

    private void markBypassed() {
        standard.setProperty(Quarkus.BYPASSED, true);
    }
}
