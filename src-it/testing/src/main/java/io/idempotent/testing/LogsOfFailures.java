// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;

import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Keeps what is logged while a test runs, and prints it only if the test fails: tests provoke errors on purpose. */
public final class LogsOfFailures implements TestExecutionListener {
    private static final int MOST = 40;

    private final Deque<LogRecord> latest = new ArrayDeque<>();
    private final Formatter formatter = new SimpleFormatter();
    private final Handler keeper = new Handler() {
        @Override
        public void publish(LogRecord line) {
            keep(line);
        }

        @Override
        public void flush() {
            // Nothing is on its way.
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    };

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        LogManager.getLogManager().getLogger("").addHandler(keeper);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.isTest()) {
            forget();
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            System.err.println(told(test));
        }
    }

    private synchronized void keep(LogRecord line) {
        if (latest.size() == MOST) {
            latest.removeFirst();
        }
        latest.addLast(line);
    }

    private synchronized void forget() {
        latest.clear();
    }

    private synchronized String told(TestIdentifier test) {
        StringBuilder text = new StringBuilder("Logged by " + test.getDisplayName() + ", which failed:\n");
        latest.forEach(line -> text.append(formatter.format(line)));
        return text.toString();
    }
}
