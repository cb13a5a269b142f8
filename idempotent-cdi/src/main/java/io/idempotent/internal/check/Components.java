// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.lang.reflect.ParameterizedType;
import java.net.URL;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanContainer;

import io.idempotent.Idempotent;
import io.idempotent.internal.declaration.Modules;
import io.idempotent.internal.server.ArchiveFiles;

/**
 * The beans, classes and interceptors that the CDI container has deployed in all modules of the application.
 *
 * @param beans the enabled beans
 * @param intercepted the classes that the container intercepts: managed beans, session beans and message-driven beans
 * @param others other classes that the container has discovered, such as servlets; they are needed to find the modules
 *     that have no beans
 * @param interceptors the enabled interceptors
 */
public record Components(
        Set<Bean<?>> beans, Set<Class<?>> intercepted, Set<Class<?>> others, Set<EnabledInterceptor> interceptors) {
    /**
     * Collects the beans that are visible from the library. This is the fallback if no portable extension has run to
     * collect the beans of all modules.
     */
    public static Components visibleIn(BeanContainer container) {
        Set<Bean<?>> beans = container.getBeans(Object.class, Any.Literal.INSTANCE);
        Set<Class<?>> classes = beans.stream()
                .<Class<?>>map(Bean::getBeanClass)
                .filter(type -> type != null && !type.isInterface()) // Some extensions add beans without a class.
                .collect(Collectors.toSet());
        return new Components(beans, classes, Set.of(), Set.of());
    }

    /** Returns the intercepted classes that have idempotent methods, sorted by name. */
    public List<Class<?>> idempotentClasses() {
        return intercepted.stream()
                .filter(type -> Modules.annotationSeenBy(type).isPresent()
                        && !BeanClassCheck.idempotentMethods(type).isEmpty())
                .sorted(Comparator.comparing(Class::getName))
                .toList();
    }

    /** Returns the context class loader, followed by the class loaders of the application's modules. */
    public List<ClassLoader> modules() {
        return Stream.concat(
                        Stream.of(Thread.currentThread().getContextClassLoader()),
                        representatives().filter(Components::isInApplication).map(Class::getClassLoader))
                .distinct()
                .toList();
    }

    /**
     * Returns URLs from which {@link ArchiveIndex} can locate the application's archives: one class file per jar, and
     * the class path roots of each module. Some of the URLs may lie outside the application.
     */
    Stream<URL> files() {
        return Stream.concat(
                representatives().flatMap(Components::file),
                modules().stream().flatMap(module -> module.resources("")));
    }

    /** Returns one class from each jar. */
    private Stream<Class<?>> representatives() {
        Map<Object, Class<?>> bySource = new LinkedHashMap<>();
        Stream.of(intercepted, others, Set.<Class<?>>of(Idempotent.class))
                .flatMap(Set::stream)
                .sorted(Comparator.comparing(Class::getName))
                .forEach(type -> bySource.putIfAbsent(type.getProtectionDomain(), type));
        return bySource.values().stream();
    }

    private static Stream<URL> file(Class<?> type) {
        return Stream.ofNullable(type.getResource('/' + type.getName().replace('.', '/') + ".class"));
    }

    /** Returns whether the file of a class is in a WAR or an EAR. */
    static boolean isInApplication(Class<?> type) {
        return file(type)
                .anyMatch(
                        url -> ArchiveFiles.applicationOf(url.toExternalForm()).isPresent());
    }

    /** Returns the beans that have the given class among their bean types, ignoring type arguments. */
    public Stream<Bean<?>> beansOf(Class<?> type) {
        return beans.stream()
                .filter(bean -> bean.getTypes().stream()
                        .anyMatch(each ->
                                type.equals(each instanceof ParameterizedType generic ? generic.getRawType() : each)));
    }
}
