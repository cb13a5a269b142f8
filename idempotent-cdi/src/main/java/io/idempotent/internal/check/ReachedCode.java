// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.idempotent.internal.support.types.ClassFile;

/**
 * Reads class files to find the code that a class reaches through its calls. Only calls into the application's own
 * classes are followed, which are recognized by having the same root package as the starting class.
 */
public final class ReachedCode {
    private static final int MOST_METHODS = 5000;

    private final Class<?> start;
    private final String application;

    private ReachedCode(Class<?> start) {
        this.start = start;
        this.application = rootOf(start.getPackageName());
    }

    /**
     * Returns the root of a package name: its reversed domain, such as {@code com.acme}, or its first segment if the
     * name does not start with a domain.
     */
    static String rootOf(String packageName) {
        return packageName.replaceFirst("^((?:(?:com|org|net|edu|gov|dev|info|[a-z]{2})\\.)?[^.]+).*", "$1");
    }

    /** Returns whether a class is in the root package or in one of its subpackages. The unnamed package has all classes. */
    static boolean isBelow(String root, String className) {
        return root.isEmpty() || className.startsWith(root + '.');
    }

    /**
     * Returns the classes that the selected methods use, directly or through other classes of the application. This
     * implements {@code HttpBridge.classesUsedBy}.
     */
    public static Set<String> from(Class<?> type, Predicate<String> methods) {
        return type.getClassLoader() == null ? Set.of() : new ReachedCode(type).collectFrom(methods, _ -> true);
    }

    /** Does what {@link #from} does, but leaves out the methods of a new object that nobody is seen to call. */
    static Set<String> calledFrom(Class<?> type, Predicate<String> methods) {
        return new ReachedCode(type).collectFrom(methods, _ -> false);
    }

    private Set<String> collectFrom(Predicate<String> methods, Predicate<String> ofNewObjects) {
        Set<String> used = new HashSet<>();
        Set<ClassFile.Signature> seen = new HashSet<>();
        Deque<ClassFile.Code> open = new ArrayDeque<>(readCode(start.getName(), methods));
        while (!open.isEmpty() && seen.size() < MOST_METHODS) {
            ClassFile.Code code = open.remove();
            if (seen.add(code.method())) {
                used.addAll(code.others());
                code.made().forEach(type -> open.addAll(readCode(type, ofNewObjects)));
                Stream.concat(code.calls().stream(), code.superCalls().stream()).forEach(called -> {
                    used.add(called.owner());
                    open.addAll(readCode(called.owner(), called.name()::equals));
                });
            }
        }
        return used;
    }

    /** Returns the code of the selected methods of an application class, including inherited methods. */
    private List<ClassFile.Code> readCode(String type, Predicate<String> methods) {
        if (!isBelow(application, type)) {
            return List.of();
        }
        ClassFile file = ClassFile.of(type, start.getClassLoader()).orElse(null);
        if (file == null) {
            return List.of();
        }
        List<ClassFile.Code> inherited = readCode(file.superclass(), methods);
        return Stream.concat(file.code().stream(), inherited.stream())
                .filter(code -> methods.test(code.method().name()))
                .toList();
    }
}
