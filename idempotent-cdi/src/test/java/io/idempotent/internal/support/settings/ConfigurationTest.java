// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** How the names of several config sources combine. {@code SettingsFileTest} tests the lines of one file. */
class ConfigurationTest {
    private static final String LEASE = "idempotent.lease";

    private final List<Problem> warnings = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"'', 50", "'', 300", "%prod., 50", "%prod., 300", "%test., 50", "'%dev,prod.', 50"})
    void precedence_isThatOfTheExactName(String profile, int otherOrdinal) {
        ConfigSource other = source(otherOrdinal, Map.of(LEASE, "other", Config.PROFILE, "prod"));
        String expected =
                config(source(100, Map.of(profile + LEASE, "file")), other).getValue(LEASE, String.class);

        for (String name : List.of(
                "\uFEFF" + profile + LEASE, "\u00EF\u00BB\u00BF" + profile + LEASE, profile + "Idempotent_Lease")) {
            Config config = config(source(100, Map.of(name, "file")), other);
            assertThat(Configuration.of(config).value(LEASE)).as(name).contains(expected);
            assertThat(errors(config)).as(name).isEmpty();
        }
    }

    @Test
    void lastOfSeveralProfiles_wins() {
        Config config = config(source(
                100, Map.of("%a." + LEASE, "1s", "%b.Idempotent.lease", "2s", LEASE, "3s", Config.PROFILE, "a,b")));

        assertThat(Configuration.of(config).value(LEASE)).contains("2s");
        assertThat(errors(config)).isEmpty();
    }

    @Test
    void parentOfAParentProfile_counts() {
        Config config = config(source(
                100,
                Map.of(
                        Config.PROFILE,
                        "prod",
                        "%prod.smallrye.config.profile.parent",
                        "cloud",
                        "%cloud.smallrye.config.profile.parent",
                        "base",
                        "%base." + LEASE,
                        "${UNSET}")));

        assertThat(Profiles.active(config)).containsExactly("prod", "cloud", "base");
        assertThat(errors(config)).containsExactly("692");
    }

    @Test
    void higherSource_hidesAnUndefinedVariable_alsoWithAnEmptyValue() {
        for (String value : List.of("", "5s")) {
            Config config =
                    config(source(100, Map.of(LEASE, "${UNSET}")), source(200, Map.of("IDEMPOTENT_LEASE", value)));

            assertThat(Configuration.of(config).value(LEASE).orElse("")).isEqualTo(value);
            assertThat(errors(config)).isEmpty();
        }
    }

    @Test
    void variableThatNamesAnUndefinedOne_isUndefined() {
        assertThat(errors(config(source(100, Map.of(LEASE, "${A}", "A", "${B}")))))
                .containsExactly("692");
        assertThat(errors(config(source(100, Map.of(LEASE, "${A}", "A", "${B:}")))))
                .isEmpty();
    }

    @Test
    void environmentVariables_countOnce() {
        Config config = config(
                source(100, Map.of(Config.PROFILE, "prod", "idempotent.records.store-keys", "true")),
                new EnvConfigSource(
                        Map.of(
                                "IDEMPOTENT_LEASE", "1s",
                                "_PROD_IDEMPOTENT_LEASE", "2s",
                                "IDEMPOTENT_RECORDS_STOREKEYS", "false",
                                "IDEMPOTENT_JUNIT_JPA", "hibernate",
                                "IDEMPOTENT_DEMO_PORT", "tcp://demo:80"),
                        300));

        assertThat(Configuration.of(config).value(LEASE)).contains("2s");
        assertThat(SettingsReader.read(config).records().storesKeys()).isFalse();
        assertThat(errors(config)).isEmpty();
        assertThat(warnings).extracting(Problem::place).containsExactly("IDEMPOTENT_DEMO_PORT");
    }

    @Test
    void twoEnvironmentVariablesWithDifferentValues_conflict() {
        Map<String, String> environment = Map.of("IDEMPOTENT_MAX_RESULT", "1", "IDEMPOTENT_MAXRESULT", "2");

        assertThat(errors(config(new EnvConfigSource(environment, 300)))).containsExactly("883");
    }

    @Test
    void sourceThatCannotListItsNames_keepsItsRank_andNamesAreListedOnce() {
        AtomicInteger listings = new AtomicInteger();
        ConfigSource vault = new ConfigSource() {
            @Override
            public Set<String> getPropertyNames() {
                listings.incrementAndGet();
                return Set.of();
            }

            @Override
            public String getValue(String name) {
                return Map.of(LEASE, "9s").get(name);
            }

            @Override
            public String getName() {
                return "vault";
            }
        };
        Config config = config(vault, source(50, Map.of("IDEMPOTENT_LEASE", "1s")));
        listings.set(0);

        assertThat(SettingsReader.read(config).lease()).hasSeconds(9);
        assertThat(errors(config)).isEmpty();
        assertThat(listings).hasValue(1);
    }

    @Test
    void unknownName_failsOnlyInASourceOfTheApplication() {
        Map<String, String> lines = Map.of("idempotent.leasing", "1m");
        class OfTest extends PropertiesConfigSource implements OwnSource {
            private static final long serialVersionUID = 1L;

            OfTest() {
                super(lines, "test", 100);
            }
        }

        assertThat(errors(config(source(100, lines)))).isEmpty();
        assertThat(errors(config(new OfTest()))).containsExactly("369");
    }

    @Test
    void noTwoSettings_haveTheSameLettersAndDigits() {
        assertThat(Stream.concat(SettingsReader.names().stream(), RemovedSettings.names().stream())
                        .map(SettingName::lettersOf))
                .doesNotHaveDuplicates();
    }

    private List<String> errors(Config config) {
        Settings settings = SettingsReader.read(config);
        return new SettingsCheck(Configuration.of(config), settings, new Findings(settings, warnings::add))
                .problems().stream().map(Problem::id).toList();
    }

    private static ConfigSource source(int ordinal, Map<String, String> lines) {
        return new PropertiesConfigSource(lines, "source " + ordinal, ordinal);
    }

    private static Config config(ConfigSource... sources) {
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withSources(sources)
                .build();
    }
}
