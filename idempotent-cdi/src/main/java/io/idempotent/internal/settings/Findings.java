// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.settings;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Applies {@code idempotent.suppress-checks} to what checks find, and reports each warning once. Thread-safe.
 *
 * <p>A check is suppressed for the class or operation that its message names. Any warning can be; an error only if the check
 * can be mistaken, and the operation works without it.
 */
public final class Findings {
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    private static final String NOT_SUPPRESSIBLE = " (idempotent.suppress-checks cannot suppress this error)";

    private final Set<Suppression> suppressed;
    private final Consumer<Problem> warnings;
    private final Set<Problem> reported = ConcurrentHashMap.newKeySet();

    /**
     * One entry of the setting.
     *
     * @param subject a class or an operation, or {@code *} for a warning anywhere; a nested class may be written with a dot or a dollar sign
     * @param id the number of the message
     */
    public record Suppression(String subject, String id) {
        private static final Pattern SUBJECT = Pattern.compile("operation '(.*)'|([^#]*).*", Pattern.DOTALL);

        public Suppression {
            subject = subject.replace('$', '.');
        }

        private static Suppression of(Problem problem) {
            return new Suppression(SUBJECT.matcher(problem.place()).replaceFirst("$1$2"), problem.id());
        }
    }

    /** Logs warnings. */
    public Findings(Settings settings) {
        this(settings, warning -> LOG.log(System.Logger.Level.WARNING, warning.toString()));
    }

    /** Hands warnings to a consumer. */
    public Findings(Settings settings, Consumer<Problem> warnings) {
        this.suppressed = settings.suppressedChecks();
        this.warnings = warnings;
    }

    /** Reports a warning, unless it is suppressed or was reported before. */
    public void warn(Problem warning) {
        if (!isSuppressed(warning, suppressed) && reported.add(warning)) {
            warnings.accept(warning);
        }
    }

    static boolean isSuppressed(Problem warning, Set<Suppression> suppressed) {
        return suppressed.contains(Suppression.of(warning)) || suppressed.contains(new Suppression("*", warning.id()));
    }

    /** The errors that are not suppressed. */
    public List<Problem> remaining(Collection<Problem> errors) {
        return errors.stream().flatMap(error -> remaining(error).stream()).toList();
    }

    private Optional<Problem> remaining(Problem error) {
        if (!suppressed.contains(Suppression.of(error)) || error.text().endsWith(NOT_SUPPRESSIBLE)) {
            return Optional.of(error);
        }
        return error.message().severity() == Message.Severity.SUPPRESSIBLE_ERROR
                ? Optional.empty()
                : Optional.of(new Problem(error.message(), error.place(), error.text() + NOT_SUPPRESSIBLE));
    }
}
