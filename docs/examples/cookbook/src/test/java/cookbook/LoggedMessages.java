// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Collects the library's log during a test class. In a static field, it also gets the warnings of deployment. */
public final class LoggedMessages extends Handler implements BeforeAllCallback, AfterAllCallback {
    private final Logger library = Logger.getLogger("io.idempotent");
    private final List<String> lines = new CopyOnWriteArrayList<>();

    /** Returns whether a line has both this message number and this text, such as the name of a method. */
    public boolean has(int number, String text) {
        return lines.stream().anyMatch(line -> line.contains("IDEMPOTENT-" + number) && line.contains(text));
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        library.addHandler(this);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        library.removeHandler(this);
    }

    @Override
    public void publish(LogRecord entry) {
        lines.addAll(new SimpleFormatter().formatMessage(entry).lines().toList());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
