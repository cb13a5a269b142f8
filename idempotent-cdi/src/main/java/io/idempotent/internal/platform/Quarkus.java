// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.platform;

import java.util.Arrays;

/**
 * Quarkus and ArC, its CDI container. Deployment checks run at build time there, ArC intercepts self-invocation and ignores
 * {@code beans.xml}.
 *
 * <p>Products: Quarkus 3.33. Tests: {@code LiteTest}, {@code QuarkusIT}.
 */
public final class Quarkus {
    /** ArC's counterpart of {@code InterceptionFactory}. */
    public static final String INTERCEPTION_PROXY = "io.quarkus.arc.InterceptionProxy";

    /** Messaging extensions bring the annotations of MicroProfile Health, which the build knows only if this class is there, too. */
    public static final String HEALTH_EXTENSION = "io.smallrye.health.SmallRyeHealthReporter";

    private Quarkus() {}

    /** Whether any other bean of its type replaces a bean. */
    public static boolean isDefaultBean(Class<?> beanClass) {
        return Arrays.stream(beanClass.getAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().equals("io.quarkus.arc.DefaultBean"));
    }

    /** Whether a library's class is there only during the build, like the Servlet API beside Micrometer. */
    public static boolean isBuildOnly(String className) {
        try {
            return !(Boolean) Class.forName("io.quarkus.bootstrap.classloading.QuarkusClassLoader")
                    .getMethod("isClassPresentAtRuntime", String.class)
                    .invoke(null, className);
        } catch (ReflectiveOperationException notInAQuarkusBuild) {
            return false;
        }
    }

    /** Whether an object that the container has made is one of ArC. */
    public static boolean isArc(Object ofTheContainer) {
        return ofTheContainer.getClass().getName().startsWith("io.quarkus.arc.");
    }
}
