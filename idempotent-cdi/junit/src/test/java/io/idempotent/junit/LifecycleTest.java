// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit;

import java.time.Duration;

import jakarta.inject.Inject;

import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.testkit.TestRecords;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
@IdempotentTest(scripts = "/sales.sql", settings = "shop.country=CH")
class LifecycleTest {
    @Inject
    Sales sales;

    @Inject
    Config config;

    @Nested
    @IdempotentTest(settings = {"shop.currency=CHF", "io.idempotent.junit.Sales/sell/Idempotent/retention=12h"})
    class WithOwnSettings {
        @Test
        void theyAddToThoseOfTheEnclosingClass() throws Exception {
            assertThat(config.getValue("shop.country", String.class)).isEqualTo("CH");
            assertThat(config.getValue("shop.currency", String.class)).isEqualTo("CHF");
            sales.sell("S-1");
            TestRecords.letPass(Duration.ofHours(13));
            sales.sell("S-1");
            assertThat(sales.rows("sale")).isEqualTo(2);
        }

        @AfterAll
        static void theyEndWithTheTest() {
            assertThat(ConfigProvider.getConfig().getValue("shop.currency", String.class))
                    .isEqualTo("EUR");
        }
    }

    @Nested
    @IdempotentTest(settings = {"IDEMPOTENT_RECONCILE_INTERVAL=1s", "idempotent.sqlRetention=12h"})
    class WithOtherSpellings {
        @Test
        void theyApply_andOverrideThoseOfTheExtension() {
            Settings settings = SettingsReader.read(ConfigProvider.getConfig());

            assertThat(settings.reconcile().interval()).hasSeconds(1);
            assertThat(settings.sqlRetention()).contains(Duration.ofHours(12));
        }
    }

    @Nested
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class PerClass {
        @BeforeAll
        void sell() throws Exception {
            sales.sell("S-1");
        }

        @Test
        void databaseIsShared() throws Exception {
            assertThat(sales.rows("sale")).isOne();
        }

        @Nested
        class Inner {
            @Inject
            Sales field;

            @RepeatedTest(2)
            void containerIsShared(Sales parameter) throws Exception {
                assertThat(field.rows("sale")).isOne();
                assertThat(parameter).isSameAs(sales);
            }
        }
    }
}
