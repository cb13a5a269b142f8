// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.declaration;

import java.lang.reflect.Parameter;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.idempotent.internal.server.ServerNames;
import io.idempotent.internal.value.key.ContentParts;

/** Tells the parameters of a method that carry its work from contexts and callbacks. It names them by their indexes. */
public final class MethodParameters {
    private static final Set<String> OBSERVES =
            Set.of("jakarta.enterprise.event.Observes", "jakarta.enterprise.event.ObservesAsync");

    private MethodParameters() {}

    /** Returns the parameters whose values can tell one call from another. */
    public static List<Integer> withData(BeanMethod method) {
        return IntStream.range(0, method.method().getParameterCount())
                .filter(index -> hasData(method, index))
                .boxed()
                .toList();
    }

    /** Names parameters in a message, as in {@code 'room' or 'text'}. */
    public static String describe(BeanMethod method, List<Integer> indexes) {
        return indexes.stream()
                .map(index -> "'" + method.method().getParameters()[index].getName() + "'")
                .collect(Collectors.joining(" or "));
    }

    /** Returns the indexes of a resource method's parameters that no annotation binds to another part of the request. */
    public static List<Integer> requestBody(BeanMethod method) {
        return IntStream.range(0, method.servesRequests() ? method.method().getParameterCount() : 0)
                .filter(index -> !isRequestParameter(annotations(method, index)))
                .boxed()
                .toList();
    }

    private static boolean hasData(BeanMethod method, int index) {
        Set<String> annotations = annotations(method, index);
        Parameter parameter = method.method().getParameters()[index];
        // An interface of the application, such as a payment method, can stand for values.
        boolean isOwnType = parameter
                        .getType()
                        .getProtectionDomain()
                        .equals(method.beanClass().getProtectionDomain())
                && !parameter.getType().isAnnotationPresent(FunctionalInterface.class);
        return !annotations.contains("jakarta.ws.rs.core.Context")
                && !annotations.contains("jakarta.ws.rs.container.Suspended")
                && !isInjectedIntoObserver(method, annotations)
                && (isOwnType
                        || isRequestParameter(annotations)
                        || !ContentParts.isContext(parameter.getParameterizedType()));
    }

    /** The container injects beans into all parameters of an observer method but its event. */
    private static boolean isInjectedIntoObserver(BeanMethod method, Set<String> annotations) {
        return Collections.disjoint(annotations, OBSERVES)
                && !Collections.disjoint(BeanMethod.annotations(method.method().getParameters()), OBSERVES);
    }

    /** Matches {@code @PathParam} and its kind, and their counterparts in Quarkus. */
    private static boolean isRequestParameter(Set<String> annotations) {
        return annotations.stream()
                .anyMatch(name -> name.endsWith("Param") || name.startsWith(ServerNames.QUARKUS_REQUEST_PARAMETER));
    }

    private static Set<String> annotations(BeanMethod method, int index) {
        return BeanMethod.annotations(method.declarations()
                .map(declaration -> declaration.getParameters()[index])
                .toArray(Parameter[]::new));
    }
}
