// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit.internal;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

import io.idempotent.internal.support.settings.TablePrefix;

/**
 * What the user asked for.
 *
 * @param url the JDBC URL, which can contain a password
 * @param schema the scratch schema, if it is not the connection's default
 * @param prefix the prefix of the tables that the checks create
 * @param race for how long calls race
 * @param credentials user and password for the driver
 */
record Arguments(String url, Optional<String> schema, TablePrefix prefix, Duration race, Properties credentials) {
    static final String USAGE =
            "Usage: CheckDatabase JDBC_URL [SCHEMA] [--table-prefix=PREFIX] [--seconds=60], with JDBC_USER and JDBC_PASSWORD in the environment";

    private static final String SECONDS = "--seconds";

    /**
     * Parses the command line, and returns empty if it does not match {@link #USAGE}. Throws {@link IllegalArgumentException} if the table prefix is invalid.
     */
    static Optional<Arguments> parse(List<String> words, Map<String, String> environment) {
        return CommandLine.parse(words, Set.of(SECONDS, CommandLine.TABLE_PREFIX))
                .filter(Arguments::isValid)
                .map(line -> of(line, environment));
    }

    private static boolean isValid(CommandLine line) {
        List<String> operands = line.operands();
        boolean hasUrl =
                Set.of(1, 2).contains(operands.size()) && operands.get(0).startsWith("jdbc:");
        return hasUrl && seconds(line).matches("[1-9]\\d{0,5}");
    }

    private static String seconds(CommandLine line) {
        return line.option(SECONDS).orElse("60");
    }

    private static Arguments of(CommandLine line, Map<String, String> environment) {
        Properties credentials = new Properties();
        Optional.ofNullable(environment.get("JDBC_USER")).ifPresent(user -> credentials.put("user", user));
        Optional.ofNullable(environment.get("JDBC_PASSWORD")).ifPresent(secret -> credentials.put("password", secret));
        return new Arguments(
                line.operands().get(0),
                line.operands().stream().skip(1).findFirst(),
                line.tablePrefix(),
                Duration.ofSeconds(Long.parseLong(seconds(line))),
                credentials);
    }

    /** Drivers quote the URL in their errors, and the output is meant to be published. */
    String withoutUrl(String text) {
        return text.replace(url, "the URL");
    }

    @Override
    public String toString() {
        return "Arguments";
    }
}
