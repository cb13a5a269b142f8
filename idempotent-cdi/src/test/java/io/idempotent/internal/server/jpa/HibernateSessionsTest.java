// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import io.idempotent.internal.feature.jpa.ClosedJpaGuard;
import io.idempotent.internal.server.Product;
import io.idempotent.testing.ChangedProduct;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
class HibernateSessionsTest {
    private static final String PRODUCTS = """
            com.sun.enterprise.transaction: class JavaEETransactionImpl { \
                Object syncs = java.util.List.of(); Object interposedSyncs; \
                public JavaEETransactionImpl(Object callback) { interposedSyncs = java.util.List.of(callback); } \
                public boolean isLocalTx() { return true; } }
            org.hibernate: class Callback {}
            shop: class Callback {}
            """;

    @ParameterizedTest
    @CsvSource({"org.hibernate.Callback, true", "shop.Callback, false"})
    void payaraTransaction_isRead_afterTheClassLoaderHasClosed(
            String callbackClass, boolean hasSession, @TempDir Path standIns) throws Exception {
        ChangedProduct.compile(standIns, PRODUCTS);
        URL library =
                HibernateSessions.class.getProtectionDomain().getCodeSource().getLocation();
        URL[] classPath = {library, standIns.toUri().toURL()};
        Class<?> sessions;
        Object transaction;
        try (URLClassLoader application = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
            Object callback =
                    application.loadClass(callbackClass).getConstructor().newInstance();
            transaction = application
                    .loadClass("com.sun.enterprise.transaction.JavaEETransactionImpl")
                    .getConstructor(Object.class)
                    .newInstance(callback);
            sessions = application.loadClass(HibernateSessions.class.getName());
            beginShutdown(application);
            // The library has loaded this class when it looked for Hibernate at startup.
            Class.forName(Product.class.getName(), true, application);
        }

        Object mayHaveJoined = sessions.getMethod("mayHaveJoined", Object.class).invoke(null, transaction);

        assertThat(mayHaveJoined).isEqualTo(hasSession);
    }

    /** Tells a guard of the application's copy of the library that the shutdown has begun. */
    private static void beginShutdown(ClassLoader application) throws ReflectiveOperationException {
        Supplier<List<?>> noFactories = List::of;
        Supplier<Optional<?>> noTransaction = Optional::empty;
        Object factories = construct(application, HibernateFactories.class, noFactories);
        Object guard = construct(application, ClosedJpaGuard.class, factories, noTransaction);
        guard.getClass().getMethod("watchFactories").invoke(guard);
    }

    private static Object construct(ClassLoader application, Class<?> type, Object... arguments)
            throws ReflectiveOperationException {
        Constructor<?> only = application.loadClass(type.getName()).getDeclaredConstructors()[0];
        only.setAccessible(true);
        return only.newInstance(arguments);
    }
}
