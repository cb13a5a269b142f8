// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.idempotent.internal.server.Product;
import io.idempotent.jaxrs.internal.config.OptionalClasses;

/**
 * Saves and restores the view that an application sets for its thread with Jackson's {@code ObjectWriterInjector}.
 * Jackson clears that view when it next serializes an entity.
 */
@Workaround(product = "Jackson", versions = "2.18", test = "HiddenFieldsTest#viewOfJackson_isKept")
public final class JacksonViews {
    private static final List<String> PACKAGES = List.of(
            "com.fasterxml.jackson.jakarta.rs",
            "tools.jackson.jakarta.rs",
            "org.glassfish.jersey.jackson.internal.jackson.jaxrs");

    private static final Product JACKSON =
            new Product("Jackson", "a response can show the fields that a view of its thread hides");

    private final List<Injector> injectors;

    /** One {@code ObjectWriterInjector} class and its static methods, which are looked up at startup. */
    private record Injector(Class<?> type, Method get, Method clear, Method set) {
        static Injector of(Class<?> type) {
            try {
                Method get = type.getMethod("get");
                return new Injector(
                        type, get, type.getMethod("getAndClear"), type.getMethod("set", get.getReturnType()));
            } catch (NoSuchMethodException changed) {
                throw Reflection.unsupported(changed);
            }
        }
    }

    /** Finds the {@code ObjectWriterInjector} classes that are visible to a resource class. */
    public JacksonViews(Class<?> resource) {
        this.injectors = PACKAGES.stream()
                .flatMap(root -> injectorIn(root, resource).stream())
                .map(Injector::of)
                .toList();
    }

    private static Optional<Class<?>> injectorIn(String root, Class<?> resource) {
        String name = root + ".cfg.ObjectWriterInjector";
        JACKSON.expect(resource.getClassLoader(), root + ".base.ProviderBase", List.of(name));
        return OptionalClasses.find(name, resource);
    }

    /**
     * Returns the Jackson views that are set on this thread. Each key is the {@code ObjectWriterInjector} class that
     * holds the view.
     */
    public Map<Class<?>, Object> current() {
        Map<Class<?>, Object> views = new HashMap<>();
        injectors.forEach(
                injector -> views.computeIfAbsent(injector.type(), type -> Reflection.invoke(injector.get(), type)));
        return views;
    }

    /** Replaces all views of this thread with the given views. */
    public void restore(Map<Class<?>, Object> views) {
        for (Injector injector : injectors) {
            Reflection.invoke(injector.clear(), injector.type());
            if (views.containsKey(injector.type())) {
                Reflection.invoke(injector.set(), injector.type(), views.get(injector.type()));
            }
        }
    }

    /**
     * Moves this thread's Jackson views to a task that another thread will run. The views are removed from this thread,
     * and the returned wrapper sets them while the task runs.
     */
    public Runnable movedTo(Runnable task) {
        Map<Class<?>, Object> views = current();
        restore(Map.of());
        return () -> {
            restore(views);
            try {
                task.run();
            } finally {
                restore(Map.of());
            }
        };
    }
}
