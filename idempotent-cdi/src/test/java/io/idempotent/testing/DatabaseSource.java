// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Arrays;
import java.util.stream.Stream;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.AnnotationBasedArgumentsProvider;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * Gives a test rows of comma-separated arguments, of which the first is a {@link TestDatabase}. A run for {@link MySql} leaves out
 * the rows of the other databases, since {@code -Pfull} runs them.
 */
@ArgumentsSource(DatabaseSource.Rows.class)
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface DatabaseSource {

    /** The rows. As in {@code @CsvSource}, a value may stand in single quotes, but it cannot contain a comma. */
    String[] value();

    /** The rows that this run is for. */
    final class Rows extends AnnotationBasedArgumentsProvider<DatabaseSource> {

        @Override
        protected Stream<Arguments> provideArguments(
                ParameterDeclarations parameters, ExtensionContext context, DatabaseSource source) {
            return Arrays.stream(source.value())
                    .map(Rows::values)
                    .filter(row -> !MySql.replacesMariaDb()
                            || TestDatabase.valueOf(row[0]).isMySql())
                    .map(Arguments::of);
        }

        private static String[] values(String row) {
            return Arrays.stream(row.split(",", -1))
                    .map(value -> value.strip().replaceAll("^'(.*)'$", "$1"))
                    .toArray(String[]::new);
        }
    }
}
