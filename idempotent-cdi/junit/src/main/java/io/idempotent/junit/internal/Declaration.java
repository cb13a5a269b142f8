// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import io.idempotent.junit.IdempotentTest;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * What a test declares.
 *
 * @param classes its class, with the enclosing classes and superclasses before it
 */
record Declaration(List<Class<?>> classes) {
    static Declaration of(ExtensionContext context) {
        return new Declaration(context.getRequiredTestInstances().getAllInstances().stream()
                .flatMap(instance -> hierarchy(instance.getClass()))
                .toList());
    }

    private static Stream<Class<?>> hierarchy(Class<?> type) {
        return type == Object.class ? Stream.empty() : Stream.concat(hierarchy(type.getSuperclass()), Stream.of(type));
    }

    List<IdempotentTest> annotations() {
        return classes.stream()
                .flatMap(type -> AnnotationSupport.findAnnotation(type, IdempotentTest.class).stream())
                .toList();
    }

    <T> List<T> all(Function<IdempotentTest, T[]> attribute) {
        return annotations().stream().map(attribute).flatMap(Arrays::stream).toList();
    }

    Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>();
        for (String entry : all(IdempotentTest::settings)) {
            String[] sides = entry.split("=", 2);
            if (sides.length < 2 || sides[0].isBlank()) {
                throw new ExtensionConfigurationException("Write each setting of @IdempotentTest as name=value");
            }
            settings.put(sides[0].strip(), sides[1].strip());
        }
        return settings;
    }
}
