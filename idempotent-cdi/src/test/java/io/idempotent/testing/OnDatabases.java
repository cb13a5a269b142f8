// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.AnnotationConsumer;
import org.junit.jupiter.params.support.ParameterDeclarations;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Runs a test class once on each of these databases, which a field with {@code @Parameter} gets. If the property
 * {@code tests.tier} is {@code fast} or {@code smoke}, as in {@code mvn verify} and {@code -Psmoke}, the class runs only
 * on those of {@link #fast}. A run for {@link MySql} or {@code -Djdbc.url} leaves the other databases out.
 */
@ParameterizedClass(name = "{0}", allowZeroInvocations = true)
@ArgumentsSource(OnDatabases.Wanted.class)
@Tag("mariadb")
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface OnDatabases {
    TestDatabase[] value() default {TestDatabase.H2, TestDatabase.POSTGRESQL, TestDatabase.MARIADB};

    /** Those of them on which {@code mvn verify} or {@code -Psmoke} runs the class. */
    TestDatabase[] fast() default TestDatabase.H2;

    /** The databases that this run is for. */
    final class Wanted implements ArgumentsProvider, AnnotationConsumer<OnDatabases> {
        private static final String TIER = System.getProperty("tests.tier", "");

        private TestDatabase[] all = {};
        private List<TestDatabase> fast = List.of();

        @Override
        public void accept(OnDatabases annotation) {
            all = annotation.value();
            fast = List.of(annotation.fast());
        }

        @Override
        public Stream<? extends Arguments> provideArguments(
                ParameterDeclarations parameters, ExtensionContext context) {
            boolean isFast = TIER.equals("fast") || TIER.equals("smoke");
            return Arrays.stream(all)
                    .filter(TestDatabase::isWanted)
                    .filter(database -> !isFast || fast.contains(database))
                    .map(Arguments::of);
        }
    }

    /** With {@code -Djdbc.url}, this leaves out the tests that bring their own choice of databases. */
    final class AloneOnExternalDatabase implements PostDiscoveryFilter {
        @Override
        public FilterResult apply(TestDescriptor test) {
            return FilterResult.includedIf(
                    !ExternalDatabase.isConfigured() || TestAnnotations.isPresent(test, OnDatabases.class));
        }
    }
}
