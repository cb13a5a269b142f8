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
import java.util.Map;
import java.util.Optional;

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
 * Builds the response to a duplicate from the stored record. The application's response filters and writer interceptors
 * see it like any other response. If the stored response has passed them before, this class restores it after they have
 * run, so that their changes apply only once.
 */
final class Replay implements ResponseHooks {
    static final String HEADER = "Idempotent-Replayed";

    /** The JSON provider is cached, because looking it up takes longer than parsing a response. */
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
     * Builds the replay from a stored response or a stored result.
     *
     * @param operation the idempotent operation
     * @param stored the stored response
     * @param result the stored result, which is used if there is no stored response
     * @param resource the method that gave the first response
     * @param acceptable the content types that the client accepts now
     * @param writing the runtime's means of serializing entities; empty if they are not available
     * @throws IdempotencyException if the filters need the entity as an object and it cannot be restored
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

    /**
     * Copies this replay's status and headers, and its entity unless {@code keepsEntity} is set, into the response that
     * the runtime has built from the return value of the method's interceptor.
     */
    void replace(ContainerResponseContext made, boolean keepsEntity) {
        made.setStatus(response.getStatus());
        if (!keepsEntity) {
            made.setEntity(response.getEntity(), resource.annotations(), response.getMediaType());
        }
        made.getHeaders().putAll(response.getHeaders());
    }

    /**
     * Builds the replay for Java code that calls the resource method directly. The entity is a string or a byte array.
     * If the application did not set a content type for such an entity, the replay has none either.
     */
    static Response withoutRequest(StoredResponse recorded) {
        Response.ResponseBuilder builder = head(recorded).header(HEADER, "true");
        recorded.type()
                .filter(type -> !type.isChosenByRuntime() || recorded.entity() == StoredResponse.Entity.OBJECT)
                .ifPresent(type -> builder.type(type.text()));
        return builder.entity(recorded.entity() == StoredResponse.Entity.NONE ? null : body(recorded))
                .build();
    }

    /**
     * Returns a builder with the stored status and headers, except those that filters set. Headers that must never be
     * replayed are removed again here, because someone may have tampered with the record.
     */
    private static Response.ResponseBuilder head(StoredResponse recorded) {
        Response.ResponseBuilder builder = Response.status(recorded.status());
        recorded.headers().stream()
                .filter(header -> ResponseHeaders.isStored(header.name()))
                .forEach(header -> builder.header(header.name(), header.typed()));
        return builder;
    }

    private Response built(StoredResponse recorded) {
        Response.ResponseBuilder builder = head(recorded);
        type(recorded).ifPresent(builder::type);
        Object entity = recorded.entity() == StoredResponse.Entity.NONE ? null : forFilters(recorded);
        return builder.entity(entity, resource.annotations()).build();
    }

    /**
     * Returns the content type to set on the replay. Returns empty if the runtime chose the stored type and will choose
     * it again, because each runtime writes the header in its own way.
     */
    private Optional<MediaType> type(StoredResponse recorded) {
        Optional<MediaType> type =
                recorded.type().map(StoredResponse.Type::text).map(MediaType::valueOf);
        List<MediaType> types = resource.types(acceptable, recorded.entity());
        boolean isChosenAgain =
                recorded.type().filter(StoredResponse.Type::isChosenByRuntime).isPresent()
                        && resource.hasPredictableContentType(types, recorded.entity())
                        && types.equals(type.stream().toList());
        return type.filter(named -> !isChosenAgain);
    }

    /**
     * Returns the entity that the response filters see: the restored object, else the parsed JSON, else the raw body. A
     * filter that wraps the entity or counts its elements needs more than bytes.
     */
    private Object forFilters(StoredResponse recorded) {
        boolean isUnfiltered = !recorded.isFinished() && recorded.entity() == StoredResponse.Entity.OBJECT;
        Optional<GenericEntity<Object>> restored = writing.filter(runtime -> isUnfiltered)
                .flatMap(runtime -> runtime.restorer().read(recorded, runtime.declared(), runtime.writer()));
        if (restored.isPresent()) {
            isRestored = true;
            return restored.get();
        }
        if (isUnfiltered && recorded.tag().isPresent()) {
            // Without the entity's class, a filter would not recognise the data that it has to hide.
            throw IdempotencyException.of(Refusal.ANSWER_GONE, operation);
        }
        return recorded.isJson()
                ? parsed(recorded).filter(this::isWritable).orElseGet(() -> body(recorded))
                : body(recorded);
    }

    /**
     * Returns whether the runtime has a JSON writer for the entity. Some runtimes require one before they call the
     * interceptors that would substitute the stored bytes.
     */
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

    /** Converts a JSON value into maps, lists and simple values, which every JSON serializer can write. */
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

    /**
     * Saves the content type, headers and entity before the application's filters can change them, and marks the
     * response as a replay. Some runtimes have already set the content type at this point.
     */
    @Override
    public void beforeFilters(ContainerResponseContext given) {
        label = Optional.ofNullable(given.getMediaType());
        headers = ResponseHeaders.copied(given.getHeaders());
        unfiltered = given.getEntity();
        given.getHeaders().putSingle(HEADER, "true");
        if (isVerbatim() && client == null) {
            // Discard what the filters' stream wrappers write: gzip, for example, writes as soon as it is created.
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
     * Substitutes the stored bytes for the entity. A response that was stored after the filters always gets them,
     * whatever the interceptors do to the entity now. A response that was stored before the filters gets them if no
     * provider has changed the entity, so that serializing it again cannot change the notation of a value.
     */
    @Override
    public void aroundWriter(WriterInterceptorContext context) throws IOException {
        if (stored.filter(recorded -> recorded.isFinished() || isUnchanged(recorded, context.getEntity()))
                .isPresent()) {
            Quarkus.replaceEntity(context, stored.orElseThrow().body().toArray());
            // Clear any view that a filter has set. No writer consumes it, so the thread's next request would get it.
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

    /**
     * Returns whether the entity is still the parsed JSON of the stored body. An entity that was restored as an object
     * never counts as unchanged, because a filter can modify it in place or choose a view for it.
     */
    private boolean isUnchanged(StoredResponse recorded, Object entity) {
        return recorded.entity() == StoredResponse.Entity.OBJECT
                && !isRestored
                && entity == unfiltered
                && parsed(recorded).filter(entity::equals).isPresent();
    }

    /** Builds the response for a stored result, such as a reconciler's, as if the method had just returned it. */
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
