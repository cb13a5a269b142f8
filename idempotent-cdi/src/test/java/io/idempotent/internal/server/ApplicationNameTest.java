// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.io.File;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class ApplicationNameTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "shop",
                "shop.war",
                "shop-2",
                "shop_v2",
                "shop-1.0.3",
                "shop-1.0-SNAPSHOT",
                "shop-2-SNAPSHOT",
                "shop-3.0.0.RC1.jar",
                "shop-2027-01-09",
                "shop:BETA",
                "shop##042"
            })
    void version_isLeftOut(String name) {
        assertThat(ApplicationName.withoutVersion(name)).isEqualTo("shop");
    }

    @ParameterizedTest
    @ValueSource(strings = {"team-1-billing", "shop-2fa", "b2b", "shop-vat"})
    void otherDigits_stay(String name) {
        assertThat(ApplicationName.withoutVersion(name)).isEqualTo(name);
    }

    @Test
    void onlyASingleJar_namesTheApplication() {
        assertThat(ApplicationName.ofJar("target/shop.jar")).contains("shop.jar");
        assertThat(ApplicationName.ofJar("classes" + File.pathSeparator + "helidon.jar"))
                .isEmpty();
    }
}
