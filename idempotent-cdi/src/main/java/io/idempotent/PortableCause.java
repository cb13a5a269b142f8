// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Converts the cause and the suppressed exceptions of a rejection into ones that every remote EJB client can
 * deserialize. A client lacks the classes of the server's JDBC driver, pool and Redis client, and may have another
 * release of the library's internal classes. One missing class would make the whole rejection unreadable.
 */
final class PortableCause {
    /** The class is recognized by its name, because JDBC is optional. */
    private static final String SQL_EXCEPTION = "java.sql.SQLException";

    /** The exceptions whose conversion has begun. Causes and suppressed exceptions can form a cycle. */
    private final Set<Throwable> visited = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Each exception is converted only once, however many others refer to it. That keeps the cost linear. */
    private final IdentityHashMap<Throwable, Throwable> converted = new IdentityHashMap<>();

    private PortableCause() {}

    /** Returns the cause itself if it is portable, or else an exception of the JDK with its text and stack trace. */
    static @Nullable Throwable of(@Nullable Throwable cause) {
        return cause == null ? null : new PortableCause().convert(cause);
    }

    /** Converts each of the exceptions as {@link #of} does. */
    static List<Throwable> ofAll(List<Throwable> failures) {
        return new PortableCause().convertAll(failures);
    }

    private List<Throwable> convertAll(List<Throwable> failures) {
        return failures.stream().map(this::convert).toList();
    }

    private Throwable convert(Throwable failure) {
        if (failure instanceof IdempotencyException && isPortable(failure)) {
            // A rejection converts its own cause and its own suppressed exceptions.
            return failure;
        }
        Throwable known = converted.get(failure);
        if (known != null) {
            return known;
        }
        boolean closesCycle = !visited.add(failure);
        Throwable portable = closesCycle ? substitute(failure, null, List.of()) : convertWithNested(failure);
        converted.put(failure, portable);
        return portable;
    }

    private Throwable convertWithNested(Throwable failure) {
        Throwable cause = failure.getCause();
        Throwable portableCause = cause == null ? null : convert(cause);
        List<Throwable> suppressed = List.of(failure.getSuppressed());
        List<Throwable> portableSuppressed = convertAll(suppressed);
        if (isPortable(failure) && Objects.equals(portableCause, cause) && portableSuppressed.equals(suppressed)) {
            return failure;
        }
        return substitute(failure, portableCause, portableSuppressed);
    }

    /** Returns whether every client can read the exception, apart from its cause and its suppressed exceptions. */
    private static boolean isPortable(Throwable failure) {
        Class<?> type = failure.getClass();
        if (type.getPackageName().equals(PortableCause.class.getPackageName())) {
            return true;
        }
        return type.getName().startsWith("java.") && !addsFields(type) && !hasNextException(failure);
    }

    /** Even in an exception of the JDK, a field can hold any object. */
    private static boolean addsFields(Class<?> type) {
        return classes(type)
                .filter(each -> !each.getName().equals(SQL_EXCEPTION))
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .anyMatch(field ->
                        !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers()));
    }

    private static boolean hasNextException(Throwable failure) {
        Optional<Class<?>> sql = sqlException(failure);
        try {
            return sql.isPresent() && sql.get().getMethod("getNextException").invoke(failure) != null;
        } catch (ReflectiveOperationException unknown) {
            return true;
        }
    }

    private static Throwable substitute(Throwable failure, @Nullable Throwable cause, List<Throwable> suppressed) {
        Throwable plain = sqlException(failure)
                .flatMap(sql -> withCodes(sql, failure))
                .orElseGet(() -> new Exception(failure.toString()));
        plain.initCause(cause);
        plain.setStackTrace(failure.getStackTrace());
        suppressed.forEach(plain::addSuppressed);
        return plain;
    }

    private static Optional<Throwable> withCodes(Class<?> sql, Throwable failure) {
        try {
            Object state = sql.getMethod("getSQLState").invoke(failure);
            Object code = sql.getMethod("getErrorCode").invoke(failure);
            return Optional.of((Throwable) sql.getConstructor(String.class, String.class, int.class)
                    .newInstance(failure.toString(), state, code));
        } catch (ReflectiveOperationException unreadable) {
            return Optional.empty();
        }
    }

    private static Optional<Class<?>> sqlException(Throwable failure) {
        return classes(failure.getClass())
                .filter(each -> each.getName().equals(SQL_EXCEPTION))
                .findFirst();
    }

    /** Returns an exception's class and its superclasses below {@link Throwable}. */
    private static Stream<Class<?>> classes(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != Throwable.class, Class::getSuperclass);
    }
}
