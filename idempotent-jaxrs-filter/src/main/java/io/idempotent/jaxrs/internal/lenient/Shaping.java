// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.lenient;

import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.ext.WriterInterceptor;

import io.idempotent.internal.bridge.Bridge;
import io.idempotent.jaxrs.internal.platform.Runtimes;
import io.idempotent.spi.Attempts;

/**
 * Describes the state, such as thread-locals and request-scoped beans, that the application's JAX-RS providers read
 * when they write a response. A resource method may set that state to control what the response shows. The description
 * comes from an analysis of class files.
 *
 * @param dependsOnMethod whether the method's code may change any of that state
 * @param threadLocals the static thread-locals that the providers use
 * @param beans the request-scoped beans that the providers use, and that the method does not visibly use
 */
record Shaping(boolean dependsOnMethod, List<ThreadLocal<?>> threadLocals, List<Bean<?>> beans) {

    /**
     * Analyzes which state one resource method shares with the providers.
     *
     * @param layers the classes of the filters, interceptors and dynamic features
     * @param writers the classes of the message body writers and context resolvers
     */
    static Shaping of(Method method, Class<?> type, Stream<Class<?>> layers, Stream<Class<?>> writers) {
        Bridge code = CDI.current().select(Bridge.class).get();
        Function<Class<?>, Stream<String>> stateOf =
                provider -> SharedState.ofProvider(provider, code).used();
        Set<String> state = writers.flatMap(Runtimes::applicationClasses)
                .flatMap(stateOf)
                .collect(Collectors.toCollection(HashSet::new));
        List<Class<?>> shaping = layers.flatMap(Runtimes::applicationClasses)
                .filter(layer -> mayShape(layer, code) || stateOf.apply(layer).anyMatch(state::contains))
                .toList();
        shaping.stream().flatMap(stateOf).forEach(state::add);

        List<ThreadLocal<?>> threadLocals = state.stream()
                .flatMap(name -> SharedState.threadLocal(name, type).stream())
                .toList();

        if (state.isEmpty()) {
            return new Shaping(false, List.of(), List.of());
        }
        SharedState ofMethod = SharedState.ofMethod(method, type, code);
        return new Shaping(ofMethod.changed().anyMatch(state::contains), threadLocals, ofMethod.unusedBeans(state));
    }

    /**
     * Returns whether a filter or interceptor may influence the response body. The result is false only if its class
     * file shows that it uses neither the response's entity nor the entity's writer, as with a CORS filter.
     */
    private static boolean mayShape(Class<?> layer, Bridge code) {
        Set<Attempts.Member> used = code.usedBy(layer, any -> true);
        return used.isEmpty()
                || WriterInterceptor.class.isAssignableFrom(layer)
                || DynamicFeature.class.isAssignableFrom(layer)
                || used.stream().anyMatch(Shaping::mayReachEntity);
    }

    private static boolean mayReachEntity(Attempts.Member member) {
        return member.name().contains("Entity")
                || member.owner().matches(".*(ObjectWriter|ThreadLocal).*")
                || member.descriptor().contains("ContainerResponseContext");
    }
}
