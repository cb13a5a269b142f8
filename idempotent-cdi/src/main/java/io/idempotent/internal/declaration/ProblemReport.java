// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.declaration;

import java.util.ArrayList;
import java.util.List;

import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;

/** Collects what the checks find in one method or operation. Warnings are logged at once, and errors are listed. */
public final class ProblemReport {
    private final String place;
    private final Findings findings;
    private final List<Problem> problems = new ArrayList<>();

    public ProblemReport(String place, Findings findings) {
        this.place = place;
        this.findings = findings;
    }

    public List<Problem> problems() {
        return findings.remaining(problems);
    }

    /** Reports a problem as a warning or an error, according to its message. */
    public void report(Message message, String text) {
        report(List.of(new Problem(message, place, text)));
    }

    /** Reports each problem as a warning or an error, according to its message. */
    public void report(List<Problem> found) {
        for (Problem problem : found) {
            if (problem.message().severity() == Message.Severity.WARNING) {
                findings.warn(problem);
            } else {
                problems.add(problem);
            }
        }
    }

    /**
     * Logs a warning once if {@code risky} is true, unless the application suppresses it. A warning does not fail the
     * deployment.
     */
    public ProblemReport warnIf(boolean risky, Message message, String text) {
        if (risky) {
            findings.warn(new Problem(message, place, text));
        }
        return this;
    }

    /** Reports an error if the check is certain, and a warning if it only suspects the problem. */
    public ProblemReport rejectOrWarnIf(boolean isCertain, boolean isPossible, Message message, String text) {
        return rejectIf(isCertain, message, text).warnIf(!isCertain && isPossible, message, text);
    }

    public ProblemReport rejectIf(boolean wrong, Message message, String text) {
        if (wrong) {
            problems.add(new Problem(message, place, text));
        }
        return this;
    }
}
