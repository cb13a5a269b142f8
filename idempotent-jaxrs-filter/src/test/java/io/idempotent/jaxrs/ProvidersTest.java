// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What servers ask of a provider before they take it; the one that runs these tests asks less than others. */
@OneRuntime
@Tag("slow")
class ProvidersTest {

    @Test
    void everyProvider_hasAPublicConstructor() {
        assertThat(providers())
                .isNotEmpty()
                .allSatisfy(provider -> assertThat(provider.getConstructors())
                        .as("public constructors of %s, which RESTEasy does not deploy without", provider)
                        .isNotEmpty());
    }

    /** A shared instance would have the {@code @Context} of only one JAX-RS application. */
    @Test
    void everyProvider_isABeanWithAScope() {
        assertThat(providers()).allSatisfy(provider -> {
            boolean hasContext =
                    Stream.of(provider.getDeclaredFields()).anyMatch(field -> field.isAnnotationPresent(Context.class));
            assertThat(provider).hasAnnotation(hasContext ? Dependent.class : ApplicationScoped.class);
        });
    }

    private static Stream<Class<?>> providers() {
        return new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("io.idempotent.jaxrs").stream()
                        .filter(type -> type.isAnnotatedWith(Provider.class))
                        .map(JavaClass::reflect);
    }
}
