// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import jakarta.enterprise.inject.Typed;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Jersey takes any bean that has the type of a resource. A subclass would then serve the path of its superclass, in silence. */
class ResourcesTest {

    @Test
    void subclassOfAResource_isABeanOfItsOwnTypeAlone() throws Exception {
        assertThat(classes())
                .filteredOn(type -> type.getSuperclass().isAnnotationPresent(jakarta.ws.rs.Path.class))
                .isNotEmpty()
                .allSatisfy(type -> assertThat(type.getAnnotationsByType(Typed.class))
                        .singleElement()
                        .satisfies(typed -> assertThat(typed.value()).containsExactly(type)));
    }

    private static List<Class<?>> classes() throws Exception {
        Path folder = Path.of(CallbackResource.class
                        .getResource("CallbackResource.class")
                        .toURI())
                .getParent();
        List<Class<?>> classes = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (String name : files.map(file -> file.getFileName().toString()).toList()) {
                if (name.endsWith("Resource.class")) {
                    classes.add(Class.forName(ResourcesTest.class.getPackageName() + "." + name.replace(".class", "")));
                }
            }
        }
        return classes;
    }
}
