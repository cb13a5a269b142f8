// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.deployment;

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
import io.idempotent.internal.platform.ArchiveFiles;

/**
 * What the CDI container has deployed, in all modules of the application.
 *
 * @param beans the enabled beans
 * @param intercepted the classes whose interceptor bindings it applies: managed beans, session beans and message-driven beans
 * @param others further classes that it has met, such as servlets. They lead to modules without beans
 * @param interceptors the enabled interceptors
 */
public record Components(
        Set<Bean<?>> beans, Set<Class<?>> intercepted, Set<Class<?>> others, Set<EnabledInterceptor> interceptors) {
    /** If no portable extension has run: the beans that the library sees. */
    public static Components visibleIn(BeanContainer container) {
        Set<Bean<?>> beans = container.getBeans(Object.class, Any.Literal.INSTANCE);
        Set<Class<?>> classes = beans.stream()
                .<Class<?>>map(Bean::getBeanClass)
                .filter(type -> type != null && !type.isInterface()) // the beans of some extensions name no class
                .collect(Collectors.toSet());
        return new Components(beans, classes, Set.of(), Set.of());
    }

    /** The intercepted classes that have idempotent methods. */
    public List<Class<?>> idempotentClasses() {
        return intercepted.stream()
                .filter(type -> Modules.annotationSeenBy(type).isPresent()
                        && !BeanClassCheck.idempotentMethods(type).isEmpty())
                .sorted(Comparator.comparing(Class::getName))
                .toList();
    }

    /** The context class loader, then those of the application's modules. */
    public List<ClassLoader> modules() {
        return Stream.concat(
                        Stream.of(Thread.currentThread().getContextClassLoader()),
                        representatives()
                                .filter(type -> file(type).anyMatch(Components::isOfApplication))
                                .map(Class::getClassLoader))
                .distinct()
                .toList();
    }

    /** Some files of the application, among others. */
    Stream<URL> files() {
        return Stream.concat(
                representatives().flatMap(Components::file),
                modules().stream().flatMap(module -> module.resources("")));
    }

    /** One class of each jar. */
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

    private static boolean isOfApplication(URL file) {
        return ArchiveFiles.applicationOf(file.toExternalForm()).isPresent();
    }

    /** The beans that have a type. */
    public Stream<Bean<?>> beansOf(Class<?> type) {
        return beans.stream()
                .filter(bean -> bean.getTypes().stream()
                        .anyMatch(each ->
                                type.equals(each instanceof ParameterizedType generic ? generic.getRawType() : each)));
    }
}
