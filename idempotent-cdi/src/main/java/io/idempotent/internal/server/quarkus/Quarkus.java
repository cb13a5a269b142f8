// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.quarkus;

import java.lang.annotation.Annotation;
import java.util.Arrays;
import java.util.Optional;

import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.support.settings.Warnings;

/**
 * Detects Quarkus and ArC, its CDI container, which differ from other servers. The deployment checks run at build time
 * there, and ArC intercepts self-invocation and ignores {@code beans.xml}.
 *
 * <p>Products: Quarkus 3.33. Tests: {@code LiteTest}, {@code QuarkusIT}, {@code IntervalJobsIT},
 * {@code ApplicationBeansIT}.
 */
public final class Quarkus {
    /**
     * The class name of {@code InterceptionProxy}, which ArC, the CDI container of Quarkus, offers in place of CDI's
     * {@code InterceptionFactory}.
     */
    public static final String INTERCEPTION_PROXY = "io.quarkus.arc.InterceptionProxy";

    /**
     * The name of a class that is present only if Quarkus has its health extension. Looking for the MicroProfile Health
     * API is not enough, because messaging extensions bring that API too, and the Quarkus build supports its
     * annotations only with the health extension.
     */
    public static final String HEALTH_EXTENSION = "io.smallrye.health.SmallRyeHealthReporter";

    private static final String SCHEDULER = "io.quarkus.scheduler.Scheduler";
    private static final String DEFAULT_BEAN = "io.quarkus.arc.DefaultBean";

    /** This class exists if the application has the Quarkus extension for Hibernate. */
    public static final String HIBERNATE_EXTENSION = "io.quarkus.hibernate.orm.PersistenceUnit";

    /** This class exists if the application has the Quarkus extension for JDBC pools. */
    public static final String POOL_EXTENSION = "io.quarkus.agroal.DataSource";

    private Quarkus() {}

    /** Returns whether the running application will have a class. Its build has more classes than that. */
    public static boolean hasAtRunTime(String className) {
        return ServerLookup.hasClass(className) && !isBuildOnly(className);
    }

    /** Returns whether the application has the Quarkus extension for Hibernate. */
    public static boolean hasHibernate() {
        return ServerLookup.hasClass(HIBERNATE_EXTENSION);
    }

    /** Returns whether it also has the extension for JTA, which an application with Hibernate Reactive can lack. */
    public static boolean hasHibernateWithJta() {
        return hasHibernate() && ServerLookup.hasClass("io.quarkus.narayana.jta.QuarkusTransaction");
    }

    /**
     * Returns whether the class has ArC's {@code @DefaultBean}, which means that any other bean of the same type
     * replaces it.
     */
    public static boolean isDefaultBean(Class<?> beanClass) {
        return Arrays.stream(beanClass.getAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().equals(DEFAULT_BEAN));
    }

    /** Returns the annotation {@code @DefaultBean}, or nothing outside Quarkus. */
    public static Optional<Class<? extends Annotation>> defaultBeanAnnotation() {
        try {
            return Optional.of(Class.forName(DEFAULT_BEAN).asSubclass(Annotation.class));
        } catch (ClassNotFoundException outsideQuarkus) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether the class is available during the Quarkus build but not at run time. An example is the Servlet
     * API in an application that uses Micrometer.
     */
    public static boolean isBuildOnly(String className) {
        try {
            return !(Boolean) Class.forName("io.quarkus.bootstrap.classloading.QuarkusClassLoader")
                    .getMethod("isClassPresentAtRuntime", String.class)
                    .invoke(null, className);
        } catch (ReflectiveOperationException notInAQuarkusBuild) {
            return false;
        }
    }

    /**
     * Keeps the Quarkus scheduler, if there is one, from starting further jobs on this node. By itself it stops only
     * when its bean is destroyed, which is after the library has waited for the running calls.
     */
    public static void pauseScheduler(ServerLookup server) {
        if (!ServerLookup.hasClass(SCHEDULER)) {
            return;
        }
        try {
            Class<?> type = Class.forName(SCHEDULER);
            Optional<?> scheduler = server.bean(type);
            if (scheduler.isPresent() && (Boolean) type.getMethod("isRunning").invoke(scheduler.get())) {
                type.getMethod("pause").invoke(scheduler.get());
            }
        } catch (ReflectiveOperationException | RuntimeException failure) {
            Warnings.log(
                    new Problem(
                            Message.SCHEDULER_NOT_PAUSED,
                            "shutdown",
                            "the scheduler could not be paused, so new jobs can start during the shutdown. Call"
                                    + " Scheduler.pause() in an observer of ShutdownEvent"),
                    failure);
        }
    }

    /**
     * Returns whether the application has the transaction registry of Quarkus. If one interposed {@code afterCompletion}
     * throws, that registry skips the remaining ones.
     */
    public static boolean maySkipCompletionCallbacks() {
        return ServerLookup.hasClass("io.quarkus.narayana.jta.QuarkusTransaction");
    }

    /** Returns whether the container is ArC, judging by the class of any object that the container has created. */
    public static boolean isArc(Object ofTheContainer) {
        return ofTheContainer.getClass().getName().startsWith("io.quarkus.arc.");
    }
}
