// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class ReachedCodeTest {
    @ParameterizedTest
    @CsvSource({"shop, shop", "shop.api, shop", "com.example.shop.api, com.example", "de.example.api, de.example"})
    void siblingPackages_belongToTheApplication(String packageName, String root) {
        assertThat(ReachedCode.rootOf(packageName)).isEqualTo(root);
    }

    @ParameterizedTest
    @CsvSource({"shop, shop.Desk, true", "shop, shop.api.Desk, true", "shop, shopify.Client, false", "'', Desk, true"})
    void packageThatOnlyStartsLikeTheRoot_isForeign(String root, String className, boolean isOwn) {
        assertThat(ReachedCode.isBelow(root, className)).isEqualTo(isOwn);
    }
}
