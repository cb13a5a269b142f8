// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.Set;
import java.util.stream.Stream;

import jakarta.annotation.Priority;
import jakarta.annotation.Resource;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.InjectionTarget;

import org.jboss.weld.injection.spi.InjectionContext;
import org.jboss.weld.injection.spi.InjectionServices;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;

/**
 * Lets the field of an environment entry without a value keep its initial value, as on a server. Weld sets every
 * {@code @Resource}, so such a field is injected with the value that it already has. Weld accepts only one
 * {@link InjectionServices}; if session beans run, {@link EjbReferences} is that service, and calls this class.
 * Otherwise, the low priority lets a service of the project take the place of this one.
 */
@Priority(0)
final class EnvironmentEntries implements InjectionServices {
    private static final Set<Class<?>> TYPES = Set.of(
            String.class,
            Character.class,
            Boolean.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            Class.class);

    /** The object that this thread is injecting. Weld does not pass it when it asks for a resource. */
    private static final ThreadLocal<@Nullable Object> TARGET = new ThreadLocal<>();

    @Override
    public <T> void aroundInject(InjectionContext<T> injection) {
        proceed(injection);
    }

    static void proceed(InjectionContext<?> injection) {
        Object outer = TARGET.get();
        TARGET.set(injection.getTarget());
        try {
            injection.proceed();
        } finally {
            TARGET.set(outer);
        }
    }

    static boolean isEntryWithoutValue(Field field) {
        Resource resource = field.getAnnotation(Resource.class);
        Class<?> boxed = MethodType.methodType(field.getType()).wrap().returnType();
        // There is no target if a service of the project injects the object.
        return TARGET.get() != null
                && resource != null
                && (boxed.isEnum() || TYPES.contains(boxed))
                && !hasValue(field, resource);
    }

    /** A name such as {@code java:app/currency} is shared, so another module or the server can give it a value. */
    private static boolean hasValue(Field field, Resource resource) {
        String name = resource.name().isEmpty()
                ? field.getDeclaringClass().getName() + "/" + field.getName()
                : shorten(resource.name());
        return !resource.lookup().isEmpty()
                || !resource.mappedName().isEmpty()
                || name.startsWith("java:")
                || findNamesWithValue().anyMatch(name::equals);
    }

    private static Stream<String> findNamesWithValue() {
        return Stream.concat(
                        EjbJarXml.findAll().stream().map(EjbJarXml::xml),
                        WebModule.findAll().flatMap(war -> war.read("web.xml").stream()))
                .flatMap(descriptor -> XmlFiles.elements(descriptor, "env-entry"))
                .filter(EnvironmentEntries::declaresValue)
                .flatMap(entry -> XmlFiles.texts(entry, "env-entry-name"))
                .map(EnvironmentEntries::shorten);
    }

    private static boolean declaresValue(Element entry) {
        return XmlFiles.elements(entry, "*")
                .anyMatch(child -> child.getLocalName().matches("env-entry-value|lookup-name|mapped-name"));
    }

    private static String shorten(String name) {
        return name.replaceFirst("^java:comp/env/", "");
    }

    static @Nullable Object readInitialValue(Field field) {
        try {
            field.setAccessible(true);
            return field.get(TARGET.get());
        } catch (IllegalAccessException failure) {
            throw new IllegalStateException("Cannot read " + field, failure);
        }
    }

    @Override
    public <T> void registerInjectionTarget(InjectionTarget<T> target, AnnotatedType<T> type) {
        // An entry is examined only when it is injected, so that an unused bean cannot fail the test.
    }

    @Override
    public void cleanup() {
        // Each injection restores the thread's state itself.
    }
}
