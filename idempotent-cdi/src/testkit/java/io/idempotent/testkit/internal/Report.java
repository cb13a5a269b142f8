// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit.internal;

import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.idempotent.internal.support.settings.Problem;

/** Prints one line per check, and counts the failures. */
final class Report {
    private final Consumer<String> out;
    private final AtomicInteger passed = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();

    Report(Consumer<String> out) {
        this.out = out;
    }

    /** The database does not behave as the library needs. */
    static final class Failure extends RuntimeException {
        Failure(String finding) {
            super(finding);
        }
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new Failure(otherwise);
        }
    }

    /**
     * Runs a check.
     *
     * @param check returns what it has seen, or throws
     * @return whether it passed
     */
    boolean check(String name, Callable<String> check) {
        try {
            print("PASS", name, check.call());
            passed.incrementAndGet();
            return true;
        } catch (Exception failure) {
            print("FAIL", name, describe(failure));
            failed.incrementAndGet();
            return false;
        }
    }

    void warn(String name, String text) {
        print("WARN", name, text);
    }

    /** Prints the last line, and returns whether every check has passed. */
    boolean summarize() {
        out.accept(passed + " passed, " + failed + " failed");
        return failed.get() == 0;
    }

    private void print(String verdict, String name, String text) {
        out.accept("%s  %-12s %s".formatted(verdict, name, text.strip().replaceAll("\\s+", " ")));
    }

    static String describe(Throwable failure) {
        return Problem.causes(failure)
                .filter(cause -> cause instanceof Failure || cause instanceof SQLException)
                .findFirst()
                .map(cause -> cause instanceof SQLException error
                        ? error.getMessage() + " (SQLState " + error.getSQLState() + ", code " + error.getErrorCode()
                                + ")"
                        : cause.getMessage())
                .orElseGet(() -> Problem.rootCause(failure).toString());
    }
}
