// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.quarkus;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.idempotent.quarkus.internal.DescribedSettings;
import io.idempotent.testing.Page;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithName;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DescribedSettingsTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `idempotent\\.([a-z.-]+)` \\| `?([^ `]+)");

    @Test
    void namesAndDefaults_areThoseOfTheManual() throws Exception {
        Stream<String> described = Stream.of(DescribedSettings.class.getMethods())
                .map(method -> method.getAnnotation(WithName.class).value() + "="
                        + Optional.ofNullable(method.getAnnotation(WithDefault.class))
                                .map(WithDefault::value)
                                .orElse("none"));
        Stream<String> documented = ROW.matcher(Page.source("docs/reference/settings.md"))
                .results()
                .map(row -> row.group(1) + "=" + row.group(2));

        assertThat(described).isNotEmpty().containsExactlyInAnyOrderElementsOf(documented.toList());
    }
}
