// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.helidon;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

import io.idempotent.internal.server.jpa.HibernateFactories;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.support.settings.Warnings;

/**
 * Lets the library wait for running requests before Helidon MP stops, by registering a Helidon shutdown handler. A CDI
 * observer would come too late: Helidon fires no {@code Shutdown} event, and its own first observer of
 * {@code @BeforeDestroyed} interrupts running requests. An observer with a negative priority does not reliably run
 * before Helidon's either. The reason is that Weld sorts observers by subtracting their priorities, which overflows if
 * another observer has the priority {@code Integer.MAX_VALUE}.
 *
 * <p>Products: Helidon 4.2. Test: {@code ShutdownIT.helidon}.
 */
public final class Helidon {
    /**
     * The weight of the library's shutdown handler, which makes it run before CDI stops. Helidon runs the handler with
     * the highest weight first, and the handler that stops CDI has the weight 200.
     */
    private static final double WEIGHT = 1000;

    private Helidon() {}

    public static boolean isPresent() {
        return ServerLookup.hasClass("io.helidon.microprofile.server.ServerCdiExtension");
    }

    /** Returns whether the runtime is Helidon MP, and the application has Hibernate and Jakarta Transactions. */
    public static boolean hasHibernateWithJta() {
        return isPresent()
                && ServerLookup.hasClass(HibernateFactories.MARKER)
                && ServerLookup.hasClass("jakarta.transaction.TransactionScoped");
    }

    /**
     * Registers a {@code HelidonShutdownHandler} that runs after SIGTERM and before CDI stops. It does nothing on other
     * runtimes.
     *
     * @return a task that removes the handler again
     */
    public static Runnable beforeServerStops(Runnable wait) {
        if (!isPresent()) {
            return () -> {};
        }
        try {
            Class<?> main = Class.forName("io.helidon.Main");
            Class<?> type = Class.forName("io.helidon.spi.HelidonShutdownHandler");
            Class<?>[] interfaces = {type, Class.forName("io.helidon.common.Weighted")};
            Object handler = Proxy.newProxyInstance(type.getClassLoader(), interfaces, handler(wait));
            Method remove = main.getMethod("removeShutdownHandler", type);
            main.getMethod("addShutdownHandler", type).invoke(null, handler);
            return () -> remove(remove, handler);
        } catch (ReflectiveOperationException missing) {
            Warnings.log(new Problem(
                    Message.SHUTDOWN_CANNOT_WAIT,
                    "shutdown",
                    "a shutdown cannot wait for HTTP requests, because this Helidon takes no shutdown handler. Use"
                            + " Helidon 4.2 or later."));
            return () -> {};
        }
    }

    @SuppressWarnings("ReferenceEquality") // The handler compares with ==, because a proxy equals only itself.
    private static InvocationHandler handler(Runnable wait) {
        return (proxy, method, arguments) -> switch (method.getName()) {
            case "shutdown" -> {
                wait.run();
                yield null;
            }
            case "weight" -> WEIGHT;
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> Helidon.class.getName();
            default -> InvocationHandler.invokeDefault(proxy, method, arguments);
        };
    }

    private static void remove(Method remove, Object handler) {
        try {
            remove.invoke(null, handler);
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("Helidon has not removed the shutdown handler", failed);
        }
    }
}
