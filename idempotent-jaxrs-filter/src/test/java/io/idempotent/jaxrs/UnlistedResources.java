// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.ws.rs.Path;

import io.idempotent.it.ordinary.Purchases;

/**
 * Keeps the resources of other tests out of the container of a {@link RunningServer}. Deploying and checking all of them would take
 * most of the time of each start.
 */
public class UnlistedResources implements Extension {

    private static volatile Predicate<Class<?>> isUnlisted = type -> false;

    /** Keeps these classes and the resources that they inject, until {@link #keepAll} is called. */
    static void keepOnly(Set<Class<?>> listed) {
        Set<Class<?>> kept = new HashSet<>(listed);
        listed.stream()
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .forEach(field -> kept.add(field.getType()));
        isUnlisted = type -> !kept.contains(type);
    }

    static void keepAll() {
        isUnlisted = type -> false;
    }

    void veto(@Observes @WithAnnotations(Path.class) ProcessAnnotatedType<?> event) {
        Class<?> type = event.getAnnotatedType().getJavaClass();
        if (isResource(type) && isOfTheTests(type) && isUnlisted.test(type)) {
            event.veto();
        }
    }

    private static boolean isResource(Class<?> type) {
        return type.isAnnotationPresent(Path.class)
                || Stream.of(type.getInterfaces()).anyMatch(UnlistedResources::isResource);
    }

    private static boolean isOfTheTests(Class<?> type) {
        return Stream.of(UnlistedResources.class, Purchases.class)
                .anyMatch(own -> own.getProtectionDomain().equals(type.getProtectionDomain()));
    }
}
