// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.idempotent.internal.protocol.operation.Definition;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The settings that the first release had and the second one ignored. */
class DeprecatedSettingsTest {
    /** An ordinary setting that is read with the deprecated ones, because an invalid value must still deploy. */
    static final String STATEMENT_TIMEOUT = "idempotent.sql.statement-timeout";

    static Set<String> namesRead() {
        Set<String> names = new HashSet<>();
        DeprecatedSettings.read(name -> {
            names.add(name);
            return Optional.empty();
        });
        names.remove(STATEMENT_TIMEOUT);
        return names;
    }

    private static Settings read(Map<String, String> config) {
        return SettingsReader.read(name -> Optional.ofNullable(config.get(name)));
    }

    private static Definition definition(Settings settings, Map<String, Object> attributes) {
        List<Problem> problems = new ArrayList<>();
        Definition definition = Definition.ofProgram("pay", attributes, settings, problems);
        assertThat(problems).isEmpty();
        return definition;
    }

    @Test
    void allAreDocumented() throws IOException {
        String page = Files.readString(Path.of("..", "UPGRADING.md"));
        int start = page.indexOf("## Deprecated settings");
        String section = page.substring(start, page.indexOf("\n## ", start));

        assertThat(Pattern.compile("idempotent\\.[a-z.-]+")
                        .matcher(section)
                        .results()
                        .map(MatchResult::group))
                .containsAll(namesRead());
        assertThat(namesRead()).hasSize(18);
    }

    @Test
    void defaultsOfOperations_giveWayToAttributesAndTheLease() {
        Settings settings = read(Map.of(
                "idempotent.maximum-hold", "PT2H", "idempotent.retry-after", "PT7S", "idempotent.wait-limit", "PT9S"));

        assertThat(definition(settings, Map.of("name", "pay")))
                .returns(Duration.ofHours(2), Definition::maximumHold)
                .returns(Duration.ofSeconds(7), Definition::retryAfter)
                .returns(Duration.ofSeconds(9), Definition::waitLimit);
        assertThat(definition(settings, Map.of("name", "pay", "lease", "PT5S", "retryAfter", "PT2S")))
                .returns(Duration.ofSeconds(2), Definition::retryAfter)
                .returns(Duration.ofSeconds(5), Definition::waitLimit);
        assertThat(definition(settings, Map.of("name", "pay", "lease", "PT3H")).maximumHold())
                .isEqualTo(Duration.ofHours(3));
    }

    @Test
    void reconciliationAndHttp_takeTheirValues() {
        Settings settings = read(Map.of(
                "idempotent.reconcile.batch", "7",
                "idempotent.reconcile.pause", "PT2S",
                "idempotent.reconcile.longest-pause", "PT8S",
                "idempotent.http.strict", "true",
                "idempotent.http.max-body", "512",
                "idempotent.http.token.callers", "3"));

        assertThat(settings.reconcile())
                .returns(7, Settings.Reconciling::batch)
                .returns(Duration.ofSeconds(2), Settings.Reconciling::pause)
                .returns(Duration.ofSeconds(8), Settings.Reconciling::longestPause);
        assertThat(settings.http().quotedKeysOnly()).isTrue();
        assertThat(settings.http().maxBody()).isEqualTo(512);
        assertThat(settings.http().tokenCallers()).isEqualTo(3);
        assertThat(settings.deprecated().warnings()).isEmpty();
    }

    @Test
    void obsoleteAndInvalidValues_areWarnings() {
        Settings settings = read(Map.of(
                "idempotent.redis.breaker-open", "PT2S",
                "idempotent.max-waiting", "-1",
                "idempotent.sql.lock-wait", "soon"));

        assertThat(settings.problems()).isEmpty();
        assertThat(settings.deprecated().maxWaiting()).isEmpty();
        assertThat(settings.deprecated().warnings())
                .map(warning -> warning.id() + " " + warning.place())
                .containsExactly(
                        "210 setting idempotent.redis.breaker-open",
                        "211 setting idempotent.max-waiting",
                        "211 setting idempotent.sql.lock-wait");
    }
}
