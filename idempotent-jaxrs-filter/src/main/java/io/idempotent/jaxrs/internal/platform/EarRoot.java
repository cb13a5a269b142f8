// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import jakarta.enterprise.context.NormalScope;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterTypeDiscovery;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.DeploymentException;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.inject.Scope;

/**
 * Makes this jar work in the root of an EAR, where Maven's default layout with skinny WARs puts it. Servers load the
 * CDI extensions of such a jar but miss some of its beans, so this extension adds them. WildFly also gives each jar in
 * the root a class loader that does not see the other jars, so this extension makes {@code idempotent-cdi} visible to
 * this jar.
 */
@Workaround(product = "WildFly, GlassFish", versions = "39.0, 7.0", test = "WildFlyIT#defaultEarLayout")
public class EarRoot implements Extension {
    /**
     * The class names of all beans of this jar. They are strings because the classes cannot be loaded before the core
     * jar is visible.
     */
    public static final List<String> BEANS = Stream.of(
                    "BrowserClientResource",
                    "CurrentRequest",
                    "IdempotencyExceptionMapper",
                    "IdempotencyFeature",
                    "RecordsResource",
                    "RetainedHttpBeans",
                    "TokenResource",
                    "internal.problem.ProblemPages",
                    "internal.replay.ReconciledResponses",
                    "internal.request.RequestReader",
                    "internal.token.Tokens")
            .map("io.idempotent.jaxrs."::concat)
            .toList();

    private static final String CORE = "io.idempotent.Idempotent";

    private final Set<Class<?>> discovered = ConcurrentHashMap.newKeySet();

    /**
     * Makes the classes of {@code idempotent-cdi} (the core jar) visible to this jar's class loader, if they are not
     * visible yet. The container calls this constructor with a context class loader that sees both jars.
     */
    public EarRoot() {
        try {
            Class.forName(CORE, false, EarRoot.class.getClassLoader());
        } catch (ClassNotFoundException unseen) {
            linkToCore();
        }
    }

    /**
     * Adds the server's module for {@code idempotent-cdi} to the dependencies of this jar's module, so that this jar
     * can load the classes of {@code idempotent-cdi}. A {@code Class-Path} entry in the manifest would have the same
     * effect, but would have to use the file name that the EAR plugin gives that jar. Applications with another layout
     * have no such file, and compilers and servers would warn that it is missing.
     */
    private static void linkToCore() {
        try {
            Object own = call(EarRoot.class.getClassLoader(), "getModule");
            Object core = call(
                    Class.forName(CORE, false, Thread.currentThread().getContextClassLoader())
                            .getClassLoader(),
                    "getModule");
            ClassLoader server = own.getClass().getClassLoader();
            Object builder = server.loadClass("org.jboss.modules.ModuleDependencySpecBuilder")
                    .getConstructor()
                    .newInstance();
            builder.getClass().getMethod("setName", String.class).invoke(builder, call(core, "getName"));
            List<Object> dependencies = new ArrayList<>(Arrays.asList((Object[]) call(own, "getDependencies")));
            dependencies.add(call(builder, "build"));
            Method relink = server.loadClass("org.jboss.modules.ModuleLoader")
                    .getDeclaredMethod("setAndRelinkDependencies", own.getClass(), List.class);
            relink.setAccessible(true);
            relink.invoke(call(own, "getModuleLoader"), own, dependencies);
        } catch (ReflectiveOperationException | RuntimeException failed) {
            throw new DeploymentException(
                    "IDEMPOTENT-393 idempotent-jaxrs-filter does not see idempotent-cdi; put both jars into WEB-INF/lib, or into"
                            + " the lib directory of the EAR",
                    failed);
        }
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }

    void recordDiscovered(@Observes @WithAnnotations({NormalScope.class, Scope.class}) ProcessAnnotatedType<?> found) {
        Class<?> type = found.getAnnotatedType().getJavaClass();
        if (BEANS.contains(type.getName())) {
            discovered.add(type);
        }
    }

    @SuppressWarnings("ReferenceEquality") // A class loader equals only itself.
    void addBeans(@Observes AfterTypeDiscovery types, BeanManager container) throws ClassNotFoundException {
        if (discovered.stream().anyMatch(type -> type.getClassLoader() != EarRoot.class.getClassLoader())) {
            return; // Add nothing: a WAR has its own copy of these beans.
        }
        for (String name : BEANS) {
            Class<?> type = Class.forName(name, false, EarRoot.class.getClassLoader());
            if (!discovered.contains(type)) {
                types.addAnnotatedType(container.createAnnotatedType(type), name);
            }
        }
    }
}
