// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.util.Optional;
import java.util.function.Consumer;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.servlet.Servlet;
import jakarta.servlet.ServletConfig;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.ServletRegistration;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;

import org.jspecify.annotations.Nullable;

/**
 * Tells the library when a web application has started. CDI's events can come before {@code @Startup} singletons and context
 * listeners, which is where applications migrate. Loaded only if there are servlets.
 *
 * <p>No {@code ServletContainerInitializer}: Open Liberty loads one even if it hides the Servlet API from the application, which then
 * does not start.
 */
public final class ServletStartup {
    private static final String SERVLET = "io.idempotent.startup";

    private ServletStartup() {}

    /**
     * Adds a servlet that is initialized after all listeners, if the payload of CDI's first event is a web application that allows it.
     *
     * @return whether that servlet will report the start
     */
    static boolean register(Object application) {
        if (!(application instanceof ServletContext web)) {
            return false;
        }
        try {
            ServletRegistration.Dynamic servlet = web.addServlet(SERVLET, new LastServlet());
            if (servlet != null) {
                // Some servers take the largest value for "not at startup".
                servlet.setLoadOnStartup(Integer.MAX_VALUE - 1);
            }
            return true;
        } catch (UnsupportedOperationException | IllegalStateException tooLate) {
            return false;
        }
    }

    private static void withRuntime(Consumer<IdempotencyRuntime> report) {
        Instance<IdempotencyRuntime> runtime;
        try {
            runtime = CDI.current().select(IdempotencyRuntime.class);
        } catch (IllegalStateException moduleWithoutCdi) {
            return;
        }
        if (runtime.isResolvable()) {
            report.accept(runtime.get());
        }
    }

    /**
     * For Payara and GlassFish, which give a library no {@code ServletContext}. They call the listener of
     * {@code META-INF/idempotent.tld} after the application's own.
     */
    public static final class LastListener implements ServletContextListener {
        private volatile @Nullable IdempotencyRuntime runtime;

        /** For the container. */
        public LastListener() {
            // Nothing to initialize.
        }

        @Override
        public void contextInitialized(ServletContextEvent event) {
            withRuntime(found -> {
                found.listenersInitialized();
                runtime = found;
            });
        }

        /** These servers destroy the EJBs, which running calls may need, before CDI reports the shutdown. */
        @Override
        public void contextDestroyed(ServletContextEvent event) {
            Optional.ofNullable(runtime).ifPresent(IdempotencyRuntime::awaitRunningCalls);
        }
    }

    /** It has no mapping. No GenericServlet: a Quarkus build without servlets warns of a missing superclass. */
    public static final class LastServlet implements Servlet {
        private volatile @Nullable ServletConfig config;

        /** For the container. */
        public LastServlet() {
            // Nothing to initialize.
        }

        @Override
        public void init(ServletConfig given) {
            config = given;
            withRuntime(IdempotencyRuntime::servletsInitialized);
        }

        @Override
        public void service(ServletRequest request, ServletResponse response) {
            throw new UnsupportedOperationException("This servlet serves no requests");
        }

        @Override
        public @Nullable ServletConfig getServletConfig() {
            return config;
        }

        @Override
        public String getServletInfo() {
            return SERVLET;
        }

        @Override
        public void destroy() {
            // The library stops with its beans.
        }
    }
}
