// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.core.GenericEntity;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.jaxrs.internal.platform.DirectWriters;
import io.idempotent.jaxrs.internal.platform.Quarkus;
import io.idempotent.spi.KeyedOperation;
import org.jspecify.annotations.Nullable;

/**
 * The response to a duplicate, made from what was stored of the first one. The application's response filters and writer
 * interceptors see it like any other response; what they have changed the first time is put back behind them.
 */
final class Replay implements ResponseHooks {
    static final String HEADER = "Idempotent-Replayed";

    /** Looked up once: that takes longer than to read a response. */
    static final JsonProvider JSON = JsonProvider.provider();

    private final Resource resource;
    private final List<MediaType> acceptable;
    private final Optional<ResultRenderer.Writing> writing;
    private final String operation;
    private final Optional<StoredResponse> stored;
    private final Response response;
    private final Optional<DirectWriters> direct;
    private volatile @Nullable OutputStream client;
    private volatile Optional<MediaType> label = Optional.empty();
    private volatile Map<String, List<Object>> headers = Map.of();
    private volatile @Nullable Object unfiltered;
    private volatile boolean isRestored;

    /**
     * A response from what was stored.
     *
     * @param operation its operation
     * @param stored the stored response
     * @param result the stored result, if there is no response
     * @param resource the method that gave the first response
     * @param acceptable the content types that the client accepts now
     * @param writing how the runtime writes entities; empty if it is not there
     * @throws IdempotencyException if nothing can be made of it
     */
    Replay(
            KeyedOperation operation,
            Optional<StoredResponse> stored,
            @Nullable Object result,
            Resource resource,
            List<MediaType> acceptable,
            Optional<ResultRenderer.Writing> writing,
            Optional<DirectWriters> direct) {
        this.direct = direct;
        this.resource = resource;
        this.writing = writing;
        this.operation = operation.name();
        this.acceptable = acceptable;
        this.stored = stored;
        this.response = stored.isPresent() ? built(stored.get()) : returned(result, operation.resultType());
    }

    /** Returns the response to send in the method's place. */
    Response response() {
        return response;
    }

    /** Takes the place of the response that the runtime has made of what the method's interceptor returned. */
    void replace(ContainerResponseContext made, boolean keepsEntity) {
        made.setStatus(response.getStatus());
        if (!keepsEntity) {
            made.setEntity(response.getEntity(), resource.annotations(), response.getMediaType());
        }
        made.getHeaders().putAll(response.getHeaders());
    }

    /** For the caller of a method. The entity is a string or bytes, and a type that nothing had named is left to the runtime. */
    static Response withoutRequest(StoredResponse recorded) {
        Response.ResponseBuilder builder = head(recorded).header(HEADER, "true");
        recorded.type()
                .filter(type -> !type.isOpen() || recorded.entity() == StoredResponse.Entity.OBJECT)
                .ifPresent(type -> builder.type(type.text()));
        return builder.entity(recorded.entity() == StoredResponse.Entity.NONE ? null : body(recorded))
                .build();
    }

    /** What must never be replayed is left out here too: a record can be tampered with. */
    private static Response.ResponseBuilder head(StoredResponse recorded) {
        Response.ResponseBuilder builder = Response.status(recorded.status());
        recorded.headers().stream()
                .filter(header -> ResponseHeaders.isStored(header.name()) && !recorded.isOfFilter(header))
                .forEach(header -> builder.header(header.name(), header.typed()));
        return builder;
    }

    private Response built(StoredResponse recorded) {
        Response.ResponseBuilder builder = head(recorded);
        type(recorded).ifPresent(builder::type);
        Object entity = recorded.entity() == StoredResponse.Entity.NONE ? null : forFilters(recorded);
        return builder.entity(entity, resource.annotations()).build();
    }

    /** What nothing had named is not named now if the runtime comes to the same type: it labels it in its own way. */
    private Optional<MediaType> type(StoredResponse recorded) {
        Optional<MediaType> type =
                recorded.type().map(StoredResponse.Type::text).map(MediaType::valueOf);
        List<MediaType> types = resource.types(acceptable, recorded.entity());
        boolean isChosenAgain =
                recorded.type().filter(StoredResponse.Type::isOpen).isPresent()
                        && resource.isCertain(types, recorded.entity())
                        && types.equals(type.stream().toList());
        return type.filter(named -> !isChosenAgain);
    }

    /** A filter that wraps a response, or counts what is in it, needs more than bytes. */
    private Object forFilters(StoredResponse recorded) {
        boolean isUnfiltered = !recorded.isFinished() && recorded.entity() == StoredResponse.Entity.OBJECT;
        Optional<GenericEntity<Object>> restored = writing.filter(runtime -> isUnfiltered)
                .flatMap(runtime -> runtime.restorer().read(recorded, runtime.declared(), runtime.writer()));
        if (restored.isPresent()) {
            isRestored = true;
            return restored.get();
        }
        if (isUnfiltered && recorded.tag().isPresent()) {
            // A filter would not recognise what it has to hide.
            throw IdempotencyException.of(Refusal.ANSWER_GONE, operation);
        }
        return recorded.isJson()
                ? parsed(recorded).filter(this::isWritable).orElseGet(() -> body(recorded))
                : body(recorded);
    }

    /** Some runtimes ask for a writer before they ask interceptors. */
    private boolean isWritable(Object entity) {
        return writing.map(runtime -> runtime.writer()
                        .find(entity, entity.getClass(), MediaType.APPLICATION_JSON_TYPE)
                        .isPresent())
                .orElse(true);
    }

    private static Object body(StoredResponse recorded) {
        byte[] bytes = recorded.body().toArray();
        return recorded.entity() == StoredResponse.Entity.TEXT
                ? new String(
                        bytes,
                        recorded.type()
                                .map(type -> StoredResponse.charset(MediaType.valueOf(type.text())))
                                .orElse(StandardCharsets.UTF_8))
                : bytes;
    }

    private static Optional<Object> parsed(StoredResponse recorded) {
        try (JsonReader reader =
                JSON.createReader(new ByteArrayInputStream(recorded.body().toArray()))) {
            return Optional.ofNullable(plain(reader.readValue()));
        } catch (JsonException unreadable) {
            return Optional.empty();
        }
    }

    /** As every JSON provider writes it. */
    private static @Nullable Object plain(JsonValue value) {
        if (value instanceof JsonObject object) {
            Map<String, @Nullable Object> members = new LinkedHashMap<>();
            object.forEach((name, member) -> members.put(name, plain(member)));
            return members;
        }
        if (value instanceof JsonArray array) {
            List<@Nullable Object> elements = new ArrayList<>();
            array.forEach(element -> elements.add(plain(element)));
            return elements;
        }
        if (value instanceof JsonNumber number) {
            return number.bigDecimalValue();
        }
        if (value instanceof JsonString text) {
            return text.getString();
        }
        return value == JsonValue.NULL ? null : value == JsonValue.TRUE;
    }

    /** Before the application's filters: some runtimes have labelled the response by now. */
    @Override
    public void beforeFilters(ContainerResponseContext given) {
        label = Optional.ofNullable(given.getMediaType());
        headers = ResponseHeaders.copied(given.getHeaders());
        unfiltered = given.getEntity();
        given.getHeaders().putSingle(HEADER, "true");
        if (isVerbatim() && client == null) {
            // A wrapper can write as soon as it is created, as that of gzip does.
            client = direct.map(DirectWriters::connection).orElseGet(given::getEntityStream);
            given.setEntityStream(new ByteArrayOutputStream());
        }
    }

    private boolean isVerbatim() {
        return stored.flatMap(recorded -> recorded.note(StoredResponse.VERBATIM))
                .isPresent();
    }

    @Override
    public void afterFilters(ContainerResponseContext response) {
        if (client != null) {
            response.setEntityStream(client);
            response.getHeaders().remove(HttpHeaders.CONTENT_ENCODING);
            response.getHeaders().remove(HttpHeaders.CONTENT_LENGTH);
            direct.ifPresent(DirectWriters::skipInterceptors);
        }
        stored.flatMap(recorded -> recorded.note(StoredResponse.SENT_HEADERS))
                .ifPresent(sent -> ResponseHeaders.retain(response.getHeaders(), sent));
        stored.ifPresent(recorded -> putBack(recorded, response));
        response.getHeaders().putSingle(HEADER, "true");
    }

    private void putBack(StoredResponse recorded, ContainerResponseContext filtered) {
        if (!recorded.isFinished()) {

            return;
        }
        filtered.setStatus(recorded.status());
        filtered.getHeaders().putAll(headers);
        Set<String> present = ResponseHeaders.nameSet(filtered.getHeaders());
        recorded.headers().stream()
                .filter(header -> ResponseHeaders.isStored(header.name()) && recorded.isOfFilter(header))
                .filter(header -> !present.contains(header.name().toLowerCase(Locale.ROOT)))
                .forEach(header -> filtered.getHeaders().add(header.name(), header.value()));
        if (recorded.entity() == StoredResponse.Entity.NONE) {
            filtered.setEntity(null);
            return;
        }
        Object body = body(recorded);

        if (label.isPresent()) {
            filtered.setEntity(body, filtered.getEntityAnnotations(), label.get());
        } else {
            filtered.getHeaders().remove(HttpHeaders.CONTENT_TYPE);
            filtered.setEntity(body);
        }
    }

    /**
     * A response that the application's layers are done with is written as it was stored, whatever its interceptors put around
     * the entity now. Another one is written as it was stored if they change nothing, so that no value is spelled anew.
     */
    @Override
    public void aroundWriter(WriterInterceptorContext context) throws IOException {
        if (stored.filter(recorded -> recorded.isFinished() || isUnchanged(recorded, context.getEntity()))
                .isPresent()) {
            Quarkus.replaceEntity(context, stored.orElseThrow().body().toArray());
            // No writer uses up a view that a filter has set, and the thread's next request must not get it.
            writing.ifPresent(runtime -> runtime.writer().views().restore(Map.of()));
        }
        if (stored.filter(StoredResponse::isFinished).isPresent()) {
            context.getHeaders().putAll(ResponseHeaders.ofBody(headers));
        }
        context.proceed();
    }

    @Override
    public void aroundInterceptors(WriterInterceptorContext context) throws IOException {
        if (isVerbatim() && direct.isEmpty()) {
            writing.ifPresent(runtime -> runtime.writer().views().restore(Map.of()));
            context.getOutputStream().write(stored.orElseThrow().body().toArray());
        } else {
            context.proceed();
        }
    }

    /** A filter can change an entity in place, or choose a view for it. So the runtime writes one that was restored. */
    private boolean isUnchanged(StoredResponse recorded, Object entity) {
        return recorded.entity() == StoredResponse.Entity.OBJECT
                && !isRestored
                && entity == unfiltered
                && parsed(recorded).filter(entity::equals).isPresent();
    }

    /** What a reconciler has found out goes through the runtime as if the method had returned it. */
    private Response returned(@Nullable Object result, Type type) {
        if (result == null) {
            return Response.noContent().build();
        }
        if (result instanceof Response whole) {
            return whole;
        }
        Response.ResponseBuilder builder =
                Response.ok().entity(new GenericEntity<>(result, boxed(type)), resource.annotations());
        List<MediaType> types = resource.types(acceptable, StoredResponse.Entity.of(result));
        return types.size() == 1 ? builder.build() : builder.type(types.get(0)).build();
    }

    private static Type boxed(Type type) {
        return type instanceof Class<?> raw ? MethodType.methodType(raw).wrap().returnType() : type;
    }
}
