// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.payara;

import java.util.concurrent.ThreadFactory;

import io.idempotent.internal.server.quarkus.Quarkus;
import io.idempotent.internal.support.settings.ServerLookup;

/**
 * Works around the peculiarities of GlassFish, and of Payara, which derives from it. The workarounds for their
 * connection pool are in {@link PayaraPool}.
 *
 * <p>Products: Payara 7.2026, GlassFish 8.0. Tests: {@code ServerSuite} deploys a specializing bean and runs
 * Flyway, {@code RedeployIT} finds leaked threads, {@code PayaraMicroIT} deploys a repository.
 */
public final class GlassFish {
    private GlassFish() {}

    /**
     * Returns whether the library's background threads that begin transactions should come from this managed thread
     * factory. That is true on GlassFish and Payara, which log a warning for each transaction that an unmanaged thread
     * begins. Other servers log no such warning. On WildFly and Open Liberty, managed threads would even keep the
     * application in memory after undeployment.
     */
    public static boolean needsManagedThreads(ThreadFactory managed) {
        return managed.getClass().getName().startsWith("org.glassfish.");
    }

    /**
     * Returns whether the server notifies a library's CDI startup observers too early, before the application's
     * {@code @Startup} singletons and web modules have started.
     */
    public static boolean firesStartupEarly(ServerLookup server) {
        return isGlassFishOrPayara(server);
    }

    public static boolean isGlassFishItself(ServerLookup server) {
        return isGlassFishOrPayara(server) && !isPayara();
    }

    public static boolean isGlassFishOrPayara(ServerLookup server) {
        return server.jndi(ThreadFactory.class, "java:comp/DefaultManagedThreadFactory")
                .filter(GlassFish::needsManagedThreads)
                .isPresent();
    }

    /**
     * Returns the bean class to declare for one of the library's synthetic beans. The container uses that class to find
     * the bean's archive. If no existing bean has that class, Payara creates a new archive, and then cannot deploy an
     * application that uses {@code @Specializes}. So this method returns {@code anyBean}, the class of an existing
     * bean, instead of {@code type}. Only ArC, the CDI container of Quarkus, needs and gets {@code type} itself.
     *
     * @param components the container's {@code SyntheticComponents}, by which ArC is recognized
     * @param anyBean the class of any bean in this library's archive
     */
    @SuppressWarnings("unchecked") // The cast is safe, as the container uses the class only to find the archive.
    public static <T> Class<T> syntheticBeanClass(Object components, Class<T> type, Class<?> anyBean) {
        return Quarkus.isArc(components) ? type : (Class<T>) anyBean;
    }

    /**
     * Returns whether the server ignores interceptor bindings on a Jakarta Data repository interface. Payara does,
     * because its repositories are proxies that apply no such bindings.
     */
    public static boolean ignoresBindingsOfRepositories() {
        return isPayara();
    }

    private static boolean isPayara() {
        return ServerLookup.hasClass("fish.payara.cluster.Clustered");
    }
}
