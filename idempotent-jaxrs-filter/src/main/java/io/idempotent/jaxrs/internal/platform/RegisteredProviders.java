// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.core.Configuration;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.ext.ContextResolver;
import jakarta.ws.rs.ext.MessageBodyWriter;
import jakarta.ws.rs.ext.WriterInterceptor;

import org.jspecify.annotations.Nullable;

/**
 * Finds the classes of the providers that apply to a resource method. JAX-RS has no API that lists them.
 *
 * @param filters the response filters and writer interceptors
 * @param writers the message body writers, and the classes that configure them, such as context resolvers
 */
@Workaround(product = "Jersey, RESTEasy, Quarkus REST", versions = "3.1, 6.2, 3.33", test = "ServerSuite#sameResponses")
public record RegisteredProviders(List<Class<?>> filters, List<Class<?>> writers) {
    private static final Pattern MAPPERS = Pattern.compile("[\\w.]+\\.(ObjectMapper|Jsonb|JsonbConfig)");

    /**
     * Returns the providers that are known at startup. A feature can register more later.
     *
     * @param annotations the annotations of the method and its class
     */
    public static RegisteredProviders atStartup(
            FeatureContext method, @Nullable Configuration global, List<Annotation> annotations) {
        if (DirectWriters.areUsedBy(method)) {
            return new RegisteredProviders(
                    toDeclaringClasses(beans().<Class<?>>map(Bean::getBeanClass)
                            .filter(type -> isFilter(type) && isBound(type, annotations))),
                    writerBeans());
        }
        // On Jersey, a resource method's configuration does not list the providers that are registered for the whole
        // application, so read the application's configuration instead.
        List<Class<?>> all = classes(global != null && Jersey.owns(method) ? global : method.getConfiguration())
                .toList();
        return of(all.stream().filter(type -> isFilter(type) && isBound(type, annotations)), all.stream());
    }

    /** Returns all providers that the response to a request of the method can pass. */
    public static RegisteredProviders of(
            ContainerRequestContext request, Configuration method, List<Annotation> annotations) {
        Optional<DirectWriters> quarkus = DirectWriters.of(request);
        if (quarkus.isPresent()) {
            return new RegisteredProviders(toDeclaringClasses(quarkus.get().filters()), writerBeans());
        }
        if (Jersey.owns(request) && get(request, "getConfiguration").orElse(null) instanceof Configuration global) {
            // A @NameBinding annotation on the Application class binds its providers to every resource method.
            Optional<List<Annotation>> bindings = get(global, "getApplication")
                    .map(application -> Stream.concat(annotations.stream(), annotationsOf(application))
                            .toList());
            Stream<Class<?>> bound = classes(global)
                    .filter(type -> bindings.map(known -> isBound(type, known)).orElse(true));
            return of(Stream.concat(classes(method), bound).filter(RegisteredProviders::isFilter), classes(global));
        }
        Optional<Object> resteasy = get(request, "getResourceMethod");
        List<Object> chains = Stream.of("getResponseFilters", "getWriterInterceptors")
                .flatMap(getter -> resteasy.flatMap(invoker -> get(invoker, getter)).stream())
                .toList();
        boolean hasBothChains = chains.size() == 2;
        Stream<Class<?>> filters = hasBothChains
                ? chains.stream().flatMap(chain -> Stream.of((Object[]) chain)).map(Object::getClass)
                : classes(method).filter(type -> isFilter(type) || DynamicFeature.class.isAssignableFrom(type));
        return of(filters, classes(method));
    }

    private static Stream<Annotation> annotationsOf(Object application) {
        return Runtimes.applicationClasses(application.getClass()).flatMap(type -> Stream.of(type.getAnnotations()));
    }

    private static RegisteredProviders of(Stream<Class<?>> filters, Stream<Class<?>> all) {
        return new RegisteredProviders(
                filters.distinct().toList(),
                all.filter(type -> MessageBodyWriter.class.isAssignableFrom(type)
                                || ContextResolver.class.isAssignableFrom(type))
                        .distinct()
                        .toList());
    }

    private static Optional<Object> get(Object target, String getter) {
        return Runtimes.read(target, List.of(getter));
    }

    private static Stream<Class<?>> classes(Configuration known) {
        return Stream.concat(
                known.getClasses().stream(), known.getInstances().stream().map(Object::getClass));
    }

    private static boolean isFilter(Class<?> type) {
        return ContainerResponseFilter.class.isAssignableFrom(type) || WriterInterceptor.class.isAssignableFrom(type);
    }

    private static boolean isBound(Class<?> provider, List<Annotation> annotations) {
        return Stream.of(provider.getAnnotations())
                .map(Annotation::annotationType)
                .filter(type -> type.isAnnotationPresent(NameBinding.class))
                .allMatch(binding -> annotations.stream().anyMatch(binding::isInstance));
    }

    private static Stream<Bean<?>> beans() {
        return CDI.current().getBeanContainer().getBeans(Object.class, Any.Literal.INSTANCE).stream();
    }

    /**
     * Returns the Quarkus beans that write entities or configure the serializer, including producers and customizers.
     */
    private static List<Class<?>> writerBeans() {
        Pattern contracts = Pattern.compile(
                "[\\w.]+\\.(MessageBodyWriter|ContextResolver|(ObjectMapper|Jsonb|JsonbConfig)(Customizer)?)(<.*)?");
        List<Bean<?>> all = beans().filter(bean -> hasType(bean, contracts)).toList();
        List<Class<?>> used = all.stream()
                .filter(bean -> !isSecondMapper(bean))
                .<Class<?>>map(Bean::getBeanClass)
                .toList();
        Stream<Class<?>> passedOn = all.stream()
                .filter(bean -> isSecondMapper(bean) && used.stream().anyMatch(type -> injects(type, bean)))
                .map(Bean::getBeanClass);
        return Stream.concat(used.stream(), passedOn).toList();
    }

    private static boolean hasType(Bean<?> bean, Pattern names) {
        return bean.getTypes().stream().map(Type::getTypeName).anyMatch(names.asMatchPredicate());
    }

    /** Quarkus writes responses only with the default mapper, and not with one that has a qualifier of its own. */
    private static boolean isSecondMapper(Bean<?> bean) {
        return hasType(bean, MAPPERS) && bean.getQualifiers().stream().noneMatch(Default.class::isInstance);
    }

    /** Returns whether a field or parameter of the class has a qualifier of the bean. ArC lists no injection points. */
    private static boolean injects(Class<?> type, Bean<?> bean) {
        return Runtimes.applicationClasses(type)
                .flatMap(RegisteredProviders::listFieldsAndParameters)
                .flatMap(place -> Stream.of(place.getAnnotations()))
                .anyMatch(mark -> !(mark instanceof Any) && bean.getQualifiers().contains(mark));
    }

    private static Stream<AnnotatedElement> listFieldsAndParameters(Class<?> type) {
        Stream<Executable> executables =
                Stream.concat(Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredConstructors()));
        return Stream.concat(
                Stream.of(type.getDeclaredFields()), executables.flatMap(each -> Stream.of(each.getParameters())));
    }

    /**
     * Replaces each filter class that Quarkus has generated for a {@code @ServerResponseFilter} method with the class
     * that declares the method.
     */
    private static List<Class<?>> toDeclaringClasses(Stream<Class<?>> filters) {
        return filters.<Class<?>>map(
                        type -> Reflection.type(type.getName().replaceFirst("\\$GeneratedServer.*", ""), type)
                                .orElse(type))
                .toList();
    }
}
