// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class JdkTest {

    @Test
    void ownJdk_isFoundByItsVersion() {
        assertThat(Jdk.ofFeature(Runtime.version().feature())).isEqualTo(Jdk.own());
    }

    @Test
    void versionThatNobodyHas_failsWithTheRemedy() {
        assertThatThrownBy(() -> Jdk.ofFeature(1_000)).hasMessageContainingAll("JDK 1000", "JDK_OLD_HOME");
    }

    @ParameterizedTest
    @CsvSource({"17, 17", "17.0.15, 17", "25-ea, 25", "25+36, 25"})
    void feature_isTheFirstNumber(String version, int feature) {
        assertThat(new Jdk(Path.of(""), version).feature()).isEqualTo(feature);
    }
}
