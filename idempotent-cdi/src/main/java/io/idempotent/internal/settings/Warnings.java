// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.settings;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Logs warnings at run time, unless {@code idempotent.suppress-checks} lists them. An instance has those of one operation, which are
 * suppressed by its name or by its method's class. Thread-safe.
 */
public final class Warnings {
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    private final String operation;
    private final String place;
    private final List<String> classes;
    private final Set<Message> logged = ConcurrentHashMap.newKeySet();
    private final Map<Message, Boolean> checks = new ConcurrentHashMap<>();

    /**
     * The warnings of an operation.
     *
     * @param classes those that declare or inherit its method, if it has one
     */
    public Warnings(String operation, List<String> classes) {
        this.operation = operation;
        this.place = "operation '" + operation + "'";
        this.classes = List.copyOf(classes);
    }

    /** For a mistake in the program, which each call would report again. */
    public void once(Message message, String text) {
        if (logged.add(message)) {
            each(message, text);
        }
    }

    /** Rejects a call, unless the check is suppressed. It also logs, since a fallback can swallow the exception. */
    public void reject(Message message, String text) {
        if (!isListed(message)) {
            once(message, text);
            throw new Problem(message, place, text).refusal(operation);
        }
    }

    /** For an incident of one call. */
    public void each(Message message, String text) {
        each(message, text, null);
    }

    /** The same with a stack trace. */
    public void each(Message message, String text, @Nullable Throwable cause) {
        if (!isListed(message)) {
            LOG.log(System.Logger.Level.WARNING, new Problem(message, place, text).toString(), cause);
        }
    }

    /** Whether the application has turned a check off for this operation. Each call asks, so the answer is cached. */
    public boolean isSuppressed(Message message) {
        return checks.computeIfAbsent(message, this::isListed);
    }

    private boolean isListed(Message message) {
        Set<Findings.Suppression> suppressed = suppressed();
        return Stream.concat(Stream.of(place), classes.stream())
                .anyMatch(subject -> Findings.isSuppressed(new Problem(message, subject, ""), suppressed));
    }

    /** Logs a warning that belongs to no operation, each time. */
    public static void log(Problem warning) {
        log(warning, null);
    }

    /** The same with a stack trace. */
    public static void log(Problem warning, @Nullable Throwable cause) {
        if (!Findings.isSuppressed(warning, suppressed())) {
            LOG.log(System.Logger.Level.WARNING, warning.toString(), cause);
        }
    }

    /** Warnings are rare, so the setting is read for each. A thread or a tool without the configuration suppresses nothing. */
    private static Set<Findings.Suppression> suppressed() {
        try {
            return SettingsReader.suppressedChecks();
        } catch (RuntimeException | LinkageError noConfiguration) {
            return Set.of();
        }
    }
}
