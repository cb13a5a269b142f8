// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import io.agroal.api.AgroalDataSource;
import io.idempotent.Idempotent;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.environment.se.WeldContainer;

/** A node that runs the jar of pre-release 2 in this process, on a database that a test brings. */
public final class ReleasedNode implements AutoCloseable {
    private static final String JAR = "src-it/releases/d084b77d/idempotent-cdi.jar";
    private static final List<String> BEANS = List.of(
            "cdi.IdempotencyRuntime",
            "cdi.RequestAttempts",
            "cdi.RequestState",
            "sql.ContainerTransactions",
            "cdi.OutsideInterceptor",
            "cdi.InsideInterceptor",
            "cdi.MethodInterceptor");

    private final URLClassLoader loader;
    private final AgroalDataSource pool;
    private final SmallRyeConfig config;
    private final WeldContainer container;

    /** Starts it with the default of {@code idempotent.schema}, which creates what is missing. */
    public ReleasedNode(String url) throws Exception {
        loader = new URLClassLoader(
                new URL[] {Release.project().resolve(JAR).toUri().toURL()}, new WithoutTheLibrary());
        pool = JtaServer.pool(url, 10);
        config = new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(Map.of("idempotent.datasource", "default"), "test", 1000))
                .build();
        ConfigProviderResolver.instance().registerConfig(config, loader);
        Weld weld = JtaServer.weld(pool);
        for (String bean : BEANS) {
            weld.addBeanClass(loader.loadClass("io.idempotent.internal." + bean));
        }
        container = inside(weld::initialize);
    }

    /** Makes a call of a programmatic operation without a result. */
    public void call(String operation, String key, Callable<Void> work) throws Exception {
        inside(() -> {
            Object idempotency = container.select(type("Idempotency")).get();
            Object builder =
                    type("Idempotency").getMethod("operation", String.class).invoke(idempotency, operation);
            Object built = type("OperationBuilder").getMethod("build").invoke(builder);
            Object keyed = type("IdempotentOperation")
                    .getMethod("key", Object[].class)
                    .invoke(built, (Object) new Object[] {key});
            return type("KeyedCall").getMethod("call", Callable.class).invoke(keyed, work);
        });
    }

    private Class<?> type(String name) throws ClassNotFoundException {
        return loader.loadClass("io.idempotent." + name);
    }

    private <T> T inside(Callable<T> work) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader tests = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return work.call();
        } finally {
            thread.setContextClassLoader(tests);
        }
    }

    @Override
    public void close() throws IOException {
        container.shutdown();
        ConfigProviderResolver.instance().releaseConfig(config);
        pool.close();
        loader.close();
    }

    /** The class path of the tests, but for the present version's classes and scripts. */
    private static final class WithoutTheLibrary extends ClassLoader {
        WithoutTheLibrary() {
            super(ReleasedNode.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("io.idempotent.")) {
                throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
        }

        @Override
        public URL getResource(String name) {
            return name.startsWith("io/idempotent/") ? null : super.getResource(name);
        }

        /** The present version's service files name extensions that the release does not have. */
        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            List<URL> found = Collections.list(super.getResources(name));
            found.removeIf(url ->
                    url.toString().startsWith(Jars.urlOf(Idempotent.class).toString()));
            return Collections.enumeration(found);
        }
    }
}
