// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.internal.platform.GeneratedClasses;
import io.idempotent.jaxrs.internal.platform.Quarkus;

/** A resource method, as the class that serves the request and everything above it describe it. Immutable. */
public final class Resource {
    private static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS");

    private final Method method;
    private final Class<?> type;
    private final Annotation[] annotations;
    private final List<MediaType> produced;
    private final boolean isAsynchronous;

    private Resource(Method method, Class<?> type) {
        this.method = method;
        this.type = type;
        Set<Class<?>> seen = new HashSet<>();
        this.annotations = Stream.concat(Stream.of(method), declarations())
                .flatMap(declared -> Arrays.stream(declared.getAnnotations()))
                .filter(annotation -> seen.add(annotation.annotationType()))
                .toArray(Annotation[]::new);
        this.produced = produced();
        this.isAsynchronous = CompletionStage.class.isAssignableFrom(method.getReturnType())
                || Quarkus.isUni(method.getReturnType())
                || declarations()
                        .flatMap(declared -> Arrays.stream(declared.getParameters()))
                        .anyMatch(parameter -> parameter.isAnnotationPresent(Suspended.class));
    }

    /**
     * The resource that a runtime names.
     *
     * @param named its method, which can be one of a generated subclass or of an interface
     * @param type the class that serves the request
     */
    public static Resource of(Method named, Class<?> type) {
        Method written = hierarchy(type)
                .flatMap(owner -> declared(owner, named).stream())
                .findFirst()
                .orElse(named);
        return new Resource(written, type);
    }

    /**
     * The method.
     *
     * @return as it is written, in the lowest class that has it
     */
    public Method method() {
        return method;
    }

    /**
     * The class that serves the request.
     *
     * @return the class, which can be generated
     */
    public Class<?> type() {
        return type;
    }

    /**
     * The method wherever it is written: JAX-RS may be told of it in any of these places.
     *
     * @return from the lowest class up, then on interfaces
     */
    public Stream<Method> declarations() {
        return hierarchy(type).flatMap(owner -> declared(owner, method).stream());
    }

    /**
     * The classes that were written, from the lowest one, then their interfaces.
     *
     * @param start the lowest one, or one that is generated from it
     * @return the classes, each once
     */
    public static Stream<Class<?>> hierarchy(Class<?> start) {
        List<Class<?>> classes = new ArrayList<>();
        Set<Class<?>> interfaces = new LinkedHashSet<>();
        for (Class<?> type = start; type != null; type = type.getSuperclass()) {
            if (!GeneratedClasses.isGenerated(type)) {
                classes.add(type);
            }
            addInterfaces(type, interfaces);
        }
        return Stream.concat(classes.stream(), interfaces.stream());
    }

    private static void addInterfaces(Class<?> type, Set<Class<?>> found) {
        for (Class<?> one : type.getInterfaces()) {
            if (found.add(one)) {
                addInterfaces(one, found);
            }
        }
    }

    /** The method of a class that is the given one, overrides it or is overridden by it. */
    private static Optional<Method> declared(Class<?> type, Method method) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(other -> !other.isBridge() && other.getName().equals(method.getName()))
                .filter(other -> Arrays.equals(other.getParameterTypes(), method.getParameterTypes())
                        || isBridged(other, method)
                        || isBridged(method, other))
                .findFirst();
    }

    /** Whether a method overrides one whose parameters have open types. */
    private static boolean isBridged(Method special, Method general) {
        return Arrays.stream(special.getDeclaringClass().getDeclaredMethods())
                .anyMatch(bridge -> bridge.isBridge()
                        && bridge.getName().equals(general.getName())
                        && Arrays.equals(bridge.getParameterTypes(), general.getParameterTypes()));
    }

    /** Where rights can be declared, the closest first: the method, then the classes that have it. */
    Stream<AnnotatedElement> securedBy() {
        return Stream.concat(Stream.of(method), hierarchy(type).filter(owner -> !owner.isInterface()));
    }

    /**
     * The HTTP method, if its requests need a key.
     *
     * @return empty for a safe method and for a sub-resource locator
     */
    public Optional<String> unsafeHttpMethod() {
        return declarations()
                .flatMap(declared -> Arrays.stream(declared.getAnnotations()))
                .flatMap(annotation ->
                        Stream.ofNullable(annotation.annotationType().getAnnotation(HttpMethod.class)))
                .map(HttpMethod::value)
                .findFirst()
                .filter(name -> !isSafe(name));
    }

    /**
     * Whether an HTTP method neither needs nor uses a key.
     *
     * @param httpMethod its name
     * @return true for GET, HEAD and OPTIONS
     */
    public static boolean isSafe(String httpMethod) {
        return SAFE.contains(httpMethod);
    }

    /** Those of the method and of what it overrides; not to be changed. */
    Annotation[] annotations() {
        return annotations;
    }

    /**
     * When the response is known.
     *
     * @return whether the method returns before
     */
    public boolean isAsynchronous() {
        return isAsynchronous;
    }

    /** Returns the annotations of the method and of its classes, which bind providers to it. */
    List<Annotation> bindings() {
        return Stream.concat(
                        Stream.of(annotations), hierarchy(type).flatMap(owner -> Stream.of(owner.getAnnotations())))
                .toList();
    }

    List<MediaType> producedTypes() {
        return produced;
    }

    boolean returnsSomething() {
        return result() != void.class && result() != Void.class;
    }

    /** Whether it returns a response, now or later. */
    boolean returnsResponse() {
        return result() == Response.class || Quarkus.isRestResponse(result());
    }

    /** The same, or its operation must resolve a type variable to know. */
    public boolean mayReturnResponse() {
        return returnsResponse() || result() instanceof TypeVariable<?>;
    }

    private Type result() {
        Type declared = method.getGenericReturnType();
        return isAsynchronous && declared instanceof ParameterizedType later
                ? later.getActualTypeArguments()[0]
                : declared;
    }

    /** Whether every runtime comes to the same type, time and again, without being told. */
    boolean isCertain(List<MediaType> types, StoredResponse.Entity entity) {
        return types.size() == 1 && (entity == StoredResponse.Entity.TEXT || !produced.isEmpty());
    }

    /**
     * The content types of a response that names none itself: one if that is certain, else the likeliest first. Runtimes
     * choose differently if several are equally good.
     *
     * @param acceptable what the client accepts
     * @param entity what the body is written from
     * @return concrete types, at least one
     */
    List<MediaType> types(List<MediaType> acceptable, StoredResponse.Entity entity) {
        List<MediaType> accepted = acceptable.stream()
                .filter(type -> quality(type) > 0)
                .filter(type -> produced.isEmpty() || produced.stream().anyMatch(type::isCompatible))
                .toList();
        double best = accepted.stream().mapToDouble(Resource::quality).max().orElse(0);
        List<MediaType> types = accepted.stream()
                .filter(type -> quality(type) == best)
                .flatMap(type -> produced.isEmpty()
                        ? Stream.of(type)
                        : produced.stream().filter(type::isCompatible).map(own -> isConcrete(own) ? own : type))
                .filter(Resource::isConcrete)
                .map(Resource::withoutQuality)
                .distinct()
                .toList();
        return types.isEmpty() ? List.of(usual(entity)) : types;
    }

    static MediaType usual(StoredResponse.Entity entity) {
        return switch (entity) {
            case TEXT -> MediaType.TEXT_PLAIN_TYPE;
            case OBJECT -> MediaType.APPLICATION_JSON_TYPE;
            case NONE, BYTES -> MediaType.APPLICATION_OCTET_STREAM_TYPE;
        };
    }

    private static boolean isConcrete(MediaType type) {
        return !type.isWildcardType() && !type.isWildcardSubtype();
    }

    private static MediaType withoutQuality(MediaType type) {
        Map<String, String> parameters = type.getParameters().entrySet().stream()
                .filter(parameter -> !Set.of("q", "qs").contains(parameter.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return new MediaType(type.getType(), type.getSubtype(), parameters);
    }

    private static double quality(MediaType type) {
        try {
            return Double.parseDouble(type.getParameters().getOrDefault("q", "1"));
        } catch (NumberFormatException noNumber) {
            return 1;
        }
    }

    /** On the method or what it overrides, else on the class or what it extends. */
    private List<MediaType> produced() {
        return Stream.concat(declarations(), hierarchy(type).map(AnnotatedElement.class::cast))
                .flatMap(place -> Optional.ofNullable(place.getAnnotation(Produces.class)).stream())
                .findFirst()
                .map(found -> Arrays.stream(found.value())
                        .flatMap(value -> Arrays.stream(value.split(",")))
                        .map(MediaType::valueOf)
                        .toList())
                .orElse(List.of());
    }
}
