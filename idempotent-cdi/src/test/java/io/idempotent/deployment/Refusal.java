// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import io.agroal.api.AgroalDataSource;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.testing.Application;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.TestDatabase;

import static org.assertj.core.api.Assertions.catchThrowable;

/** The messages of an application that fails deployment. */
final class Refusal {
    static final Map<String, String> MEMORY = Map.of("idempotent.store", "memory");

    private Refusal() {}

    /** A whole message as it is printed, with the page of its number. */
    static String message(int number, String place, String text) {
        Message message = Arrays.stream(Message.values())
                .filter(each -> each.number().equals(String.valueOf(number)))
                .findAny()
                .orElseThrow();
        return new Problem(message, place, text).toString();
    }

    /** The problems in what is thrown, each whole, in whatever words the container wraps them. */
    static List<String> of(Map<String, String> settings, Class<?>... beans) {
        return of(() -> Application.start(settings, beans));
    }

    static List<String> of(Supplier<Application> start) {
        return problems(catchThrowable(() -> start.get().close()));
    }

    static List<String> of(AgroalDataSource source, Map<String, String> settings, Class<?>... beans) {
        return problems(catchThrowable(() ->
                Application.start(TestDatabase.H2, source, settings, beans).close()));
    }

    /** The warnings of an application that starts, other than the one about its memory store. */
    static List<String> warnings(Map<String, String> settings, Class<?>... beans) {
        return warnings(() -> Application.start(settings, beans));
    }

    static List<String> warnings(Supplier<Application> start) {
        try (LogBook log = LogBook.open()) {
            start.get().close();
            return log.warnings().stream()
                    .filter(warning -> !warning.startsWith("IDEMPOTENT-371"))
                    .toList();
        }
    }

    private static List<String> problems(Throwable thrown) {
        if (thrown == null) {
            throw new AssertionError("It started");
        }
        List<String> problems = String.valueOf(thrown.getMessage())
                .lines()
                .filter(line -> line.contains("IDEMPOTENT-"))
                .map(line -> line.substring(line.indexOf("IDEMPOTENT-")))
                .toList();
        if (problems.isEmpty()) {
            throw new AssertionError("Not refused by this library", thrown);
        }
        return problems;
    }

    static Map<String, String> memoryAnd(String name, String value) {
        Map<String, String> settings = new HashMap<>(MEMORY);
        settings.put(name, value);
        return settings;
    }
}
