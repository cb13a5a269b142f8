// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Holds the deprecated settings of the first release. The library has a built-in constant for each of them, but a
 * configured value still overrides the constant. An invalid value only causes a warning: the second release ignored
 * these settings, so an application with such a value could be deployed, and must remain deployable.
 *
 * @param statementTimeout not deprecated, but read here because an invalid value must remain deployable, too
 * @param warnings one warning for each configured value that is ignored, with the reason
 */
public record DeprecatedSettings(
        Optional<Duration> maximumHold,
        Optional<Duration> retryAfter,
        Optional<Duration> waitLimit,
        Optional<Integer> maxWaiting,
        Optional<Integer> redisConnections,
        Optional<Duration> lockWait,
        Optional<Duration> statementTimeout,
        Optional<Duration> nestedWait,
        Optional<Duration> purgeInterval,
        Optional<Integer> purgeBatch,
        Optional<Integer> reconcileBatch,
        Optional<Duration> reconcilePause,
        Optional<Duration> reconcileLongestPause,
        boolean quotedKeysOnly,
        Optional<Integer> maxBody,
        Optional<Integer> tokenCallers,
        List<Problem> warnings) {

    /** Maps each setting that has no effect to the reason, which is shown in the warning. */
    private static final Map<String, String> OBSOLETE = Map.of(
            "idempotent.redis.breaker-open", "Redis is used again as soon as it responds to a background probe",
            "idempotent.sql.reservations-per-transaction", "each reservation has its own transaction",
            "idempotent.http.replay-headers",
                    "all response headers are replayed, except those of one caller or connection");

    static DeprecatedSettings read(Function<String, Optional<String>> source) {
        Reader in = new Reader(source, new ArrayList<>());
        OBSOLETE.keySet().stream()
                .sorted()
                .filter(name -> source.apply(name).isPresent())
                .forEach(name -> in.warnings.add(new Problem(
                        Message.OBSOLETE_SETTING,
                        "setting " + name,
                        "has no effect and can be removed: " + OBSOLETE.get(name))));
        return new DeprecatedSettings(
                in.duration("idempotent.maximum-hold", "1s", "3650d"),
                in.duration("idempotent.retry-after", "1s", "1d"),
                in.duration("idempotent.wait-limit", "1ms", "1d"),
                in.number("idempotent.max-waiting", 0, 100_000),
                in.number("idempotent.redis.connections", 2, 1024),
                in.duration("idempotent.sql.lock-wait", "10ms", "1m"),
                in.duration("idempotent.sql.statement-timeout", "1s", "5m"),
                in.duration("idempotent.sql.nested-wait", "1ms", "1m"),
                in.duration("idempotent.sql.purge-interval", "1s", "1d"),
                in.number("idempotent.sql.purge-batch", 1, 10_000),
                in.number("idempotent.reconcile.batch", 1, 10_000),
                in.duration("idempotent.reconcile.pause", "1s", "1d"),
                in.duration("idempotent.reconcile.longest-pause", "1s", "3650d"),
                source.apply("idempotent.http.strict")
                        .map(Boolean::parseBoolean)
                        .orElse(false),
                in.number("idempotent.http.max-body", 0, 64 * 1_048_576),
                in.number("idempotent.http.token.callers", 1, 1_000_000),
                List.copyOf(in.warnings));
    }

    private record Reader(Function<String, Optional<String>> source, List<Problem> warnings) {

        Optional<Duration> duration(String name, String least, String most) {
            Duration shortest = Durations.parse(least);
            Duration longest = Durations.parse(most);
            return readValue(name, Durations.describe(shortest, longest), Durations::parse, shortest, longest);
        }

        Optional<Integer> number(String name, int least, int most) {
            return readValue(name, "a whole number from " + least + " to " + most, Integer::valueOf, least, most);
        }

        private <T extends Comparable<T>> Optional<T> readValue(
                String name, String allowed, Function<String, T> parser, T least, T most) {
            try {
                Optional<T> value = source.apply(name).map(parser);
                if (value.isEmpty()
                        || (value.get().compareTo(least) >= 0 && value.get().compareTo(most) <= 0)) {
                    return value;
                }
            } catch (DateTimeParseException | NumberFormatException malformed) {
                // A malformed value gets the same warning below as a value that is out of range.
            }
            warnings.add(new Problem(Message.IGNORED_SETTING, "setting " + name, "is ignored: it must be " + allowed));
            return Optional.empty();
        }
    }
}
