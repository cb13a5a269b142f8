// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.provider;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.MessageBodyWriter;

import io.idempotent.jaxrs.internal.platform.RegisteredProviders;
import io.idempotent.jaxrs.internal.platform.Runtimes;
import io.idempotent.jaxrs.internal.provider.ClassifiedProvider.Trait;
import io.idempotent.jaxrs.internal.provider.Classifier.Role;

/**
 * Holds the application's filters, interceptors and writers that process the responses of one resource method, each
 * with what it can do to a response. Thread-safe.
 */
public final class ProviderChain {
    private final Classifier classifier;
    private final List<ClassifiedProvider> filters;
    private final List<ClassifiedProvider> filtersSeeingBody;
    private final List<ClassifiedProvider> writers;

    /** The traits that at least one of the filters has. */
    private final Set<Trait> filterTraits = EnumSet.noneOf(Trait.class);

    private final Map<EntityClass, List<ClassifiedProvider>> byEntity = new ConcurrentHashMap<>();
    private final Map<EntityClass, List<ClassifiedProvider>> serializingByEntity = new ConcurrentHashMap<>();

    private record EntityClass(Class<?> type, Role role) {}

    /**
     * Classifies the providers of a resource method.
     *
     * @param annotations the annotations of the method and its class
     */
    public ProviderChain(Classifier classifier, RegisteredProviders registered, List<Annotation> annotations) {
        this.classifier = classifier;
        this.filters = registered.filters().stream()
                .flatMap(type -> classifier.classify(type, Role.FILTER, Set.of()))
                .toList();
        this.filtersSeeingBody =
                filters.stream().filter(ProviderChain::seesBody).toList();
        filters.forEach(filter -> filterTraits.addAll(filter.traits()));
        Stream<ClassifiedProvider> registeredWriters =
                registered.writers().stream().flatMap(type -> classifier.classify(type, Role.WRITER, Set.of()));
        this.writers = Stream.concat(registeredWriters, classifier.serializers(annotations.stream()))
                .toList();
    }

    /** Warns of the opaque filters. A writer is reported by {@link #isOpaque}, once there is an entity that it can write. */
    public void reportOpaque() {
        filters()
                .filter(provider -> provider.has(Trait.OPAQUE))
                .forEach(provider -> classifier.reportOpaque(provider.type()));
    }

    public Stream<ClassifiedProvider> all() {
        return Stream.concat(filters.stream(), writers.stream());
    }

    /** Returns the response filters and writer interceptors. */
    public Stream<ClassifiedProvider> filters() {
        return filters.stream();
    }

    public Stream<ClassifiedProvider> writers() {
        return writers.stream();
    }

    /** Returns whether there is any filter, interceptor or writer. */
    public boolean hasProviders() {
        return hasFilters() || !writers.isEmpty();
    }

    /** Returns whether there is any response filter or writer interceptor. */
    public boolean hasFilters() {
        return !filters.isEmpty();
    }

    /** Returns the filters and interceptors that read or replace the entity, or wrap its stream. */
    public List<ClassifiedProvider> filtersSeeingBody() {
        return filtersSeeingBody;
    }

    private static boolean seesBody(ClassifiedProvider filter) {
        return filter.has(Trait.OPAQUE)
                || filter.has(Trait.INSPECTS_ENTITY)
                || filter.has(Trait.REPLACES_ENTITY)
                || filter.has(Trait.WRAPS_STREAM);
    }

    public boolean hasFilter(Trait trait) {
        return filterTraits.contains(trait);
    }

    /**
     * Returns the writers, serializers and entity classes that can take part in writing an entity.
     *
     * @param types the media types that the entity can get; empty for any
     */
    public List<ClassifiedProvider> writing(InspectedEntity inspected, List<MediaType> types) {
        List<ClassifiedProvider> writing = new ArrayList<>();
        try {
            for (ClassifiedProvider writer : writers) {
                if (hasFilter(Trait.REPLACES_ENTITY) || takes(writer.type(), inspected.entity(), types)) {
                    writing.add(writer);
                }
            }
            for (Class<?> type : inspected.classes()) {
                writing.addAll(codeOf(new EntityClass(type, inspected.role())));
            }
            return writing;
        } catch (RuntimeException | LinkageError unreadable) {
            return List.of(unreadable(inspected.entity()));
        }
    }

    /**
     * Returns the filters, interceptors and writers that can take part in writing an entity, without relying on the
     * analysis of their code. If there is any filter, writers for other entity classes are included, because the filter
     * could replace the entity.
     *
     * @param types the media types that the entity can get; empty for any
     */
    public List<ClassifiedProvider> providersFor(Object entity, List<MediaType> types) {
        List<ClassifiedProvider> providers = new ArrayList<>(filters);
        for (ClassifiedProvider writer : writers) {
            if (hasFilters() ? produces(writer.type(), types) : takes(writer.type(), entity, types)) {
                providers.add(writer);
            }
        }
        return providers;
    }

    /**
     * Returns the application code that serializing an entity can run. That is each class in the entity's object graph
     * that has methods or annotated fields, and each serializer that their annotations name. If the elements of a
     * collection cannot be inspected, the collection's class is listed instead.
     */
    public List<ClassifiedProvider> codeIn(InspectedEntity inspected) {
        List<ClassifiedProvider> code = new ArrayList<>();
        try {
            for (Class<?> type : inspected.classes()) {
                code.addAll(serializingByEntity.computeIfAbsent(
                        new EntityClass(type, inspected.role()), this::codeThatSerializes));
            }
            return code;
        } catch (RuntimeException | LinkageError unreadable) {
            return List.of(unreadable(inspected.entity()));
        }
    }

    private List<ClassifiedProvider> codeThatSerializes(EntityClass written) {
        Class<?> type = written.type();
        if (Runtimes.isOfPlatform(type)) {
            return List.of(new ClassifiedProvider(type, classifier.isDeclared(type), Set.of(), List.of(), Set.of()));
        }
        return codeOf(written).stream()
                .filter(code -> code.type() != type || EntityGraph.hasBehaviour(type))
                .toList();
    }

    /** Returns whether a getter or serializer of the class may run a query. */
    public boolean mayRunQuery(Class<?> entityClass) {
        return codeOf(new EntityClass(entityClass, Role.ENTITY)).stream()
                .anyMatch(code -> code.has(Trait.MAY_RUN_QUERY));
    }

    private List<ClassifiedProvider> codeOf(EntityClass entityClass) {
        return byEntity.computeIfAbsent(entityClass, this::classifyEntity);
    }

    private static ClassifiedProvider unreadable(Object entity) {
        return new ClassifiedProvider(
                entity.getClass(), false, Set.of(Trait.OPAQUE, Trait.READS_STATE), List.of(), Set.of());
    }

    /** Returns an exception mapper together with all writers, since any of them may write the mapper's response. */
    public List<ClassifiedProvider> mapping(Class<?> mapper) {
        return Stream.concat(writers(), classifier.classify(mapper, Role.WRITER, Set.of()))
                .toList();
    }

    /**
     * Returns whether any response filter, or one of the given writers, is {@link Trait#OPAQUE}: it may hide less data
     * from the client in a replay, because the resource method does not run. Logs a warning once for each such class.
     */
    public boolean isOpaque(List<ClassifiedProvider> writing) {
        boolean isOpaque = hasFilter(Trait.OPAQUE);
        if (isOpaque) {
            reportOpaque();
        }
        for (ClassifiedProvider writer : writing) {
            if (writer.has(Trait.OPAQUE)) {
                classifier.reportOpaque(writer.type());
                isOpaque = true;
            }
        }
        return isOpaque;
    }

    /**
     * Returns the providers that can take part in a response of the given content types, and the code in the entities
     * seen so far. This is all that is known of a response that was not stored.
     */
    public List<ClassifiedProvider> findPossibleCode(List<MediaType> types) {
        Stream<ClassifiedProvider> ofTypes = writers().filter(writer -> produces(writer.type(), types));
        return Stream.of(filters(), ofTypes, codeInSeenEntities())
                .flatMap(code -> code)
                .toList();
    }

    private Stream<ClassifiedProvider> codeInSeenEntities() {
        return byEntity.values().stream().flatMap(List::stream);
    }

    private List<ClassifiedProvider> classifyEntity(EntityClass written) {
        Class<?> type = written.type();
        if (Runtimes.isOfPlatform(type)) {
            return List.of();
        }
        Set<String> called =
                all().flatMap(provider -> provider.called().stream()).collect(Collectors.toSet());
        Stream<Annotation> annotations = Stream.concat(
                annotationsIn(type).flatMap(ProviderChain::withMetaAnnotations),
                written.role() == Role.XML_ENTITY ? Jaxb.findAdaptersOfPackages(type) : Stream.empty());
        return Stream.concat(classifier.classify(type, written.role(), called), classifier.serializers(annotations))
                .toList();
    }

    /** Returns the annotations of a class, of its supertypes, and of its fields and methods. */
    private static Stream<Annotation> annotationsIn(Class<?> type) {
        Stream<AnnotatedElement> places = Stream.<Stream<? extends AnnotatedElement>>of(
                        CallGraph.supertypes(type), EntityGraph.fields(type), CallGraph.methods(type))
                .flatMap(ofOneKind -> ofOneKind);
        return places.flatMap(place -> Stream.of(place.getAnnotations()));
    }

    private static Stream<Annotation> withMetaAnnotations(Annotation annotation) {
        return Stream.concat(
                Stream.of(annotation), Stream.of(annotation.annotationType().getAnnotations()));
    }

    private static boolean takes(Class<?> writer, Object entity, List<MediaType> types) {
        if (!MessageBodyWriter.class.isAssignableFrom(writer)) {
            // This provider is not a MessageBodyWriter, but configures a serializer, as a ContextResolver does. It can
            // affect every entity except strings and byte arrays, which need no serializer.
            return !(entity instanceof String || entity instanceof byte[]);
        }
        return produces(writer, types)
                && Stream.of(writer.getGenericInterfaces())
                        .noneMatch(contract -> contract instanceof ParameterizedType generic
                                && generic.getRawType() == MessageBodyWriter.class
                                && generic.getActualTypeArguments()[0] instanceof Class<?> written
                                && !written.isInstance(entity));
    }

    private static boolean produces(Class<?> writer, List<MediaType> types) {
        Produces produces = writer.getAnnotation(Produces.class);
        if (produces == null || types.isEmpty()) {
            return true;
        }
        return Stream.of(produces.value())
                .flatMap(value -> Stream.of(value.split(",")))
                .map(value -> MediaType.valueOf(value.strip()))
                .anyMatch(produced -> types.stream().anyMatch(produced::isCompatible));
    }

    /**
     * Returns the static thread-locals that the providers use, or that the entity classes and serializers seen so far
     * use.
     */
    public Stream<ThreadLocal<?>> threadLocals() {
        Stream<Field> fields =
                Stream.concat(all(), codeInSeenEntities()).flatMap(provider -> provider.threadLocals().stream());
        return fields.map(field -> EntityGraph.read(field, field.getDeclaringClass()))
                .filter(ThreadLocal.class::isInstance)
                .<ThreadLocal<?>>map(ThreadLocal.class::cast);
    }
}
