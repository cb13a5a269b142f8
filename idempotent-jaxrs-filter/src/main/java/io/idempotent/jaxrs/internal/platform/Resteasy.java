// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.ext.Providers;

import io.idempotent.internal.cdi.HttpBridge;
import org.jspecify.annotations.Nullable;

/** Workarounds for RESTEasy, the runtime of WildFly and Open Liberty. */
public final class Resteasy {
    /**
     * The priority of a filter that needs a whole multipart body. It must run before RESTEasy's own filter, which
     * parses the body and leaves only a part of it.
     */
    @Workaround(product = "RESTEasy", versions = "6.2", test = "MultipartTest#parts_areReadAsWithoutAFilter")
    public static final int BEFORE_MULTIPART_FILTER = Priorities.USER - 1;

    private Resteasy() {}

    /**
     * Returns the bean class that serves the requests of a resource. If {@code @Path} is on an interface, RESTEasy
     * reports that interface, but the library needs the implementing class, which has {@code @Idempotent}. CDI does not
     * find an EJB with {@code @LocalBean} by its interface, so such an EJB is searched among the classes with
     * idempotent methods.
     */
    @Workaround(product = "RESTEasy", versions = "6.2", test = "FilterOrderTest#annotationOfOneMethod_isForItAlone")
    public static Class<?> resourceClass(Class<?> reported) {
        if (!reported.isInterface()) {
            return reported;
        }
        Set<Bean<?>> beans = CDI.current().getBeanContainer().getBeans(reported);
        List<Class<?>> classes = beans.isEmpty()
                ? findIdempotentImplementations(reported)
                : beans.stream().<Class<?>>map(Bean::getBeanClass).toList();
        return classes.size() == 1 ? classes.get(0) : reported;
    }

    private static List<Class<?>> findIdempotentImplementations(Class<?> contract) {
        HttpBridge bridge = CDI.current().select(HttpBridge.class).get();
        return bridge.guardedClasses().stream()
                .filter(contract::isAssignableFrom)
                .toList();
    }

    /**
     * Returns a {@link Providers} object that works on every thread. The object that RESTEasy injects works only on the
     * request's own thread.
     */
    @Workaround(product = "RESTEasy", versions = "6.2", test = "SameResponseTest#laterResult_isTheSameEachTime")
    public static Optional<Providers> providers(FeatureContext context, @Nullable Providers injected) {
        return context.getConfiguration() instanceof Providers known
                ? Optional.of(known)
                : Optional.ofNullable(injected);
    }
}
