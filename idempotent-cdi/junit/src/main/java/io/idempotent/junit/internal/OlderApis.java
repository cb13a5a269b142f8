// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.interceptor.InvocationContext;
import jakarta.persistence.EntityManagerFactory;

/** Finds the jars that have older APIs than those of Jakarta EE 11, which Weld and Hibernate need. */
final class OlderApis {
    /** A method that Jakarta EE 11 has added. */
    private record Addition(Class<?> type, String method) {
        boolean isMissing() {
            return Stream.of(type.getMethods())
                    .noneMatch(found -> found.getName().equals(method));
        }
    }

    private static final List<Addition> ADDITIONS = List.of(
            new Addition(BeanContainer.class, "getContexts"),
            new Addition(InvocationContext.class, "getInterceptorBindings"),
            new Addition(EntityManagerFactory.class, "getName"));

    private OlderApis() {}

    /** Names those jars and the remedy. Is empty if the class path has the current APIs first. */
    static Optional<String> explain() {
        List<String> jars = ADDITIONS.stream()
                .filter(Addition::isMissing)
                .flatMap(missing -> ProjectClasses.findJarName(missing.type().getName()).stream())
                .distinct()
                .toList();
        return jars.isEmpty()
                ? Optional.empty()
                : Optional.of("@IdempotentTest needs the APIs of Jakarta EE 11, but finds older ones first, in "
                        + String.join(", ", jars) + ". List idempotent-junit before that dependency, or raise its"
                        + " version. Your application can stay on Jakarta EE 10; see docs/start/testing.md#cdi-beans.");
    }
}
