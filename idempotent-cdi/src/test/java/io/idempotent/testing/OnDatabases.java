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

/**
 * Runs a test class once on each of these databases, which a field with {@code @Parameter} gets. If the property
 * {@code tests.tier} is {@code fast}, as in {@code mvn verify}, the class runs only on those of {@link #fast}. So does a
 * class with the tag {@code deferred} in the tier {@code smoke}. A run for {@link MySql} or {@code -Djdbc.url} leaves the
 * other databases out.
 */
@ParameterizedClass(name = "{0}", allowZeroInvocations = true)
@ArgumentsSource(OnDatabases.Wanted.class)
@Tag("each-database")
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface OnDatabases {
    TestDatabase[] value() default {TestDatabase.H2, TestDatabase.POSTGRESQL, TestDatabase.MARIADB};

    /** Those of them on which {@code mvn verify} runs the class. */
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
            boolean isFast = TIER.equals("fast")
                    || (TIER.equals("smoke") && context.getTags().contains("deferred"));
            return Arrays.stream(all)
                    .filter(TestDatabase::isWanted)
                    .filter(database -> !isFast || fast.contains(database))
                    .map(Arguments::of);
        }
    }
}
