// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.agroal.api.AgroalDataSource;
import io.idempotent.testing.JtaServer;

/** Lists the statements that the test's own thread sends through a pool, each by its verb and the library's table. */
final class StatementLog {
    private static final Pattern TABLE = Pattern.compile("idempotency_(reservation|lease|series)");

    private final Thread test = Thread.currentThread();
    private final List<String> sent = new ArrayList<>();

    AgroalDataSource around(AgroalDataSource pool) {
        return wrap(AgroalDataSource.class, pool);
    }

    /** Runs a step twice, and returns the statements of the second run, in which nothing is read for a cache. */
    String of(JtaServer.Action step) throws Exception {
        step.run();
        sent.clear();
        step.run();
        return String.join(", ", sent);
    }

    private <T> T wrap(Class<T> type, T real) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {type},
                (_, method, arguments) -> call(real, method, arguments)));
    }

    private Object call(Object real, Method method, Object[] arguments) throws Throwable {
        boolean hasText = method.getName().matches("prepareStatement|execute.*") && arguments != null;
        if (hasText && Thread.currentThread().equals(test)) {
            Stream.of(((String) arguments[0]).split(";\n", -1))
                    .map(StatementLog::summarize)
                    .forEach(sent::add);
        }
        try {
            Object result = method.invoke(real, arguments);
            return switch (method.getName()) {
                case "getConnection" -> wrap(Connection.class, (Connection) result);
                case "createStatement" -> wrap(Statement.class, (Statement) result);
                default -> result;
            };
        } catch (InvocationTargetException failure) {
            throw failure.getCause();
        }
    }

    private static String summarize(String text) {
        String bare = text.replaceFirst("^(SET STATEMENT .*? FOR |WITH inserted AS \\()", "");
        Matcher table = TABLE.matcher(bare);
        String verb = bare.split("\\s", 2)[0];
        return table.find() ? verb + " " + table.group(1) : verb;
    }
}
