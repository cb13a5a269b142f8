// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.platform;

import java.util.concurrent.ThreadFactory;

import io.idempotent.internal.settings.ServerLookup;

/**
 * GlassFish, and Payara, which derives from it. {@link PayaraPool} has their connection pool.
 *
 * <p>Products: Payara 6.2025 and 7.2026, GlassFish 7.0. Tests: {@code ServerSuite} deploys a specializing bean and runs Flyway,
 * {@code RedeploySuite.redeploy} finds leaked threads on the other servers, {@code PayaraMicro7IT} deploys a repository.
 */
public final class GlassFish {
    private GlassFish() {}

    /**
     * Whether transactions need threads of this managed factory: these servers log a warning for each transaction that a plain
     * thread begins. Other servers do not, and WildFly and Open Liberty retain what their factories made, and with it the
     * application, after undeployment.
     */
    public static boolean needsManagedThreads(ThreadFactory managed) {
        return managed.getClass().getName().startsWith("org.glassfish.");
    }

    /** Whether a library gets CDI's startup events before the {@code @Startup} singletons and the web modules have started. */
    public static boolean firesStartupEarly(ServerLookup server) {
        return isGlassFishOrPayara(server);
    }

    static boolean isGlassFishItself(ServerLookup server) {
        return isGlassFishOrPayara(server) && !isPayara();
    }

    private static boolean isGlassFishOrPayara(ServerLookup server) {
        return server.jndi(ThreadFactory.class, "java:comp/DefaultManagedThreadFactory")
                .filter(GlassFish::needsManagedThreads)
                .isPresent();
    }

    /**
     * The class by which the container finds the archive of a synthetic bean. Payara makes a new archive for a class that is no
     * bean's, and then cannot deploy an application with {@code @Specializes}. ArC needs the true class.
     *
     * @param components of the container
     * @param anyBean the class of a bean in this library's archive
     */
    @SuppressWarnings("unchecked") // only the archive is taken from it
    public static <T> Class<T> syntheticBeanClass(Object components, Class<T> type, Class<?> anyBean) {
        return Quarkus.isArc(components) ? type : (Class<T>) anyBean;
    }

    /** Whether this is Payara, whose Jakarta Data repositories are proxies that apply no interceptor binding of their interface. */
    public static boolean ignoresBindingsOfRepositories() {
        return isPayara();
    }

    private static boolean isPayara() {
        return ServerLookup.hasClass("fish.payara.cluster.Clustered");
    }
}
