// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;

import io.agroal.api.AgroalDataSource;
import io.idempotent.Idempotent;
import io.idempotent.outbox.Outbox;
import io.idempotent.testing.Release;
import org.jspecify.annotations.Nullable;

/**
 * Runs the previous release beside the checkout in one JVM. A class loader has that release's jar and a second copy of
 * the benchmark's classes. Weld, the pool, the drivers and the transaction manager are the same for both.
 */
final class PreviousRelease {
    static final String VERSION = Release.previous().version();

    private static final URL BENCHMARK = locate(Bench.class);
    private static final List<URL> HIDDEN = List.of(BENCHMARK, locate(Idempotent.class), locate(Outbox.class));
    private static final ClassLoader LOADER = new URLClassLoader(new URL[] {findJar(), BENCHMARK}, new Shared());

    private PreviousRelease() {}

    /** Closing the application also closes the pool. Its database needs no tables of the library. */
    static Calls start(Inbox.Sql sql, AgroalDataSource pool, Map<String, String> options, Workload workload)
            throws ReflectiveOperationException {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(LOADER);
        try {
            return (Calls) LOADER.loadClass(CallsOfRelease.class.getName())
                    .getConstructor(String.class, String.class, AgroalDataSource.class, Map.class, String.class)
                    .newInstance(sql.book(), sql.insertIfAbsent(), pool, options, workload.name());
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static URL locate(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    private static URL findJar() {
        try {
            return Release.previous().jar("idempotent-cdi").toUri().toURL();
        } catch (IOException malformed) {
            throw new UncheckedIOException(malformed);
        }
    }

    /** Shows the class path without the checkout's library and without the benchmark. */
    private static final class Shared extends ClassLoader {
        private final ClassLoader all = Bench.class.getClassLoader();

        Shared() {
            super(getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (!name.equals(Calls.class.getName()) && findResource(name.replace('.', '/') + ".class") == null) {
                throw new ClassNotFoundException(name);
            }
            return all.loadClass(name);
        }

        @Override
        protected @Nullable URL findResource(String name) {
            URL found = all.getResource(name);
            return found != null && isShown(found) ? found : null;
        }

        @Override
        protected Enumeration<URL> findResources(String name) {
            return Collections.enumeration(
                    all.resources(name).filter(Shared::isShown).toList());
        }

        private static boolean isShown(URL resource) {
            return HIDDEN.stream().noneMatch(hidden -> resource.toString().contains(hidden.toString()));
        }
    }
}
