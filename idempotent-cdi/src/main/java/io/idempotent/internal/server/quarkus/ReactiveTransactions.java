// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.quarkus;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.idempotent.internal.server.Product;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.support.types.PerClass;

/**
 * Detects an open reactive transaction. JTA does not know such transactions, so this class looks in the Vert.x context
 * for a Hibernate Reactive session, and for the flag that {@code @Transactional} sets on an event loop of Quarkus.
 *
 * <p>Products: Quarkus 3.33, Vert.x 4.5 and 5.2. Tests: {@code ReactiveCallsTest}, {@code ChangedProductsTest}.
 */
public final class ReactiveTransactions {
    private static final String VERTX = "io.vertx.core.Context";
    private static final String CONSEQUENCE =
            "an idempotent call in a reactive transaction gets no warning 381, although a rollback loses its writes";

    private static final ClassLoader LOADER = ReactiveTransactions.class.getClassLoader();
    private static final String HIBERNATE = "org.hibernate.reactive.provider.ReactivePersistenceProvider";
    private static final List<String> SESSION_GETTERS = List.of(
            "org.hibernate.reactive.mutiny.Mutiny$Session#currentTransaction",
            "org.hibernate.reactive.mutiny.Mutiny$StatelessSession#currentTransaction");

    private static final String EXTENSION = "META-INF/maven/io.quarkus/quarkus-reactive-transactions/pom.properties";
    private static final String INTERCEPTOR_PACKAGE = "io.quarkus.reactive.transaction.runtime";
    private static final String INTERCEPTOR = INTERCEPTOR_PACKAGE + ".TransactionalInterceptorBase";
    private static final String FLAG_CONSTANT = "TRANSACTIONAL_METHOD_KEY";
    private static final String FLAG = readDeclaredFlag().orElse("hibernate.reactive.methodTransactional");

    /** Whether the application can have reactive transactions. Other users of Vert.x need no warning. */
    private static final boolean ARE_POSSIBLE =
            ServerLookup.findClass(HIBERNATE, LOADER).isPresent() || hasExtension();

    private static final PerClass<Optional<Method>> GETTERS = new PerClass<>(type -> Arrays.stream(type.getMethods())
            .filter(method -> method.getName().equals("currentTransaction") && method.getParameterCount() == 0)
            .findFirst());

    private ReactiveTransactions() {}

    public static void checkNames() {
        new Product("Hibernate", CONSEQUENCE).expect(LOADER, HIBERNATE, SESSION_GETTERS);
        if (hasExtension() && readDeclaredFlag().isEmpty()) {
            new Product("Quarkus", CONSEQUENCE).warnOfMissing(INTERCEPTOR + "#" + FLAG_CONSTANT);
        }
        if (ARE_POSSIBLE) {
            new Product("Vert.x", CONSEQUENCE)
                    .expect(ReactiveTransactions.class.getClassLoader(), VERTX, List.of(VERTX + "#executeBlocking"));
        }
    }

    /** Returns whether this is one of the interceptors that Quarkus binds to {@code @Transactional} for event loops. */
    public static boolean areBegunBy(Class<?> interceptor) {
        return interceptor.getPackageName().equals(INTERCEPTOR_PACKAGE);
    }

    private static boolean hasExtension() {
        return LOADER.getResource(EXTENSION) != null;
    }

    /** Reads the name of the flag from Quarkus, because that name differs between versions. */
    private static Optional<String> readDeclaredFlag() {
        try {
            return Optional.of(
                            Class.forName(INTERCEPTOR).getField(FLAG_CONSTANT).get(null))
                    .filter(String.class::isInstance)
                    .map(String.class::cast);
        } catch (ReflectiveOperationException | LinkageError absent) {
            return Optional.empty();
        }
    }

    /** Returns whether the calling thread's Vert.x context has an open transaction. */
    public static boolean isOpen() {
        try {
            return CallersLoop.HAS_VERTX && VertxContexts.locals().stream().anyMatch(ReactiveTransactions::isOpenIn);
        } catch (ReflectiveOperationException | RuntimeException | LinkageError changed) {
            warnOfVertxWithout("known way to list a context's locals (" + changed + ")");
            return false;
        }
    }

    private static void warnOfVertxWithout(String name) {
        if (ARE_POSSIBLE) {
            new Product("Vert.x", CONSEQUENCE).warnOfMissing(name);
        }
    }

    private static boolean isOpenIn(Map<?, ?> locals) {
        return Boolean.TRUE.equals(locals.get(FLAG))
                || locals.values().stream().anyMatch(ReactiveTransactions::hasTransaction);
    }

    private static boolean hasTransaction(Object local) {
        try {
            Optional<Method> getter = GETTERS.get(local.getClass());
            return getter.isPresent() && getter.get().invoke(local) != null;
        } catch (ReflectiveOperationException | LinkageError noSession) {
            return false;
        }
    }
}
