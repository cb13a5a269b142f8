// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The view that an application sets for its thread with Jackson's {@code ObjectWriterInjector}. The next write uses it up. */
@Workaround(product = "Jackson", versions = "2.18", test = "HiddenFieldsTest#viewOfJackson_isKept")
public final class JacksonViews {
    private static final List<String> NAMES = List.of(
            "com.fasterxml.jackson.jakarta.rs.cfg.ObjectWriterInjector",
            "tools.jackson.jakarta.rs.cfg.ObjectWriterInjector",
            "org.glassfish.jersey.jackson.internal.jackson.jaxrs.cfg.ObjectWriterInjector");

    private final List<Class<?>> injectors;

    /** Those that a class of the application can set. */
    public JacksonViews(Class<?> resource) {
        this.injectors = NAMES.stream()
                .flatMap(name -> Reflection.type(name, resource).stream())
                .toList();
    }

    /** This thread's views, by their injectors. */
    public Map<Class<?>, Object> current() {
        Map<Class<?>, Object> views = new HashMap<>();
        injectors.forEach(injector -> views.computeIfAbsent(injector, unknown -> Reflection.call(injector, "get")));
        return views;
    }

    /** Leaves this thread with just these views. */
    public void restore(Map<Class<?>, Object> views) {
        injectors.forEach(injector -> Reflection.call(injector, "getAndClear"));
        views.forEach((injector, view) -> Reflection.call(injector, "set", view));
    }

    /** A task for another thread, which takes this thread's views along. */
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
