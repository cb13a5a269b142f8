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
 * Notifies the library when a web application has started, so that the database is checked only then. CDI's events can
 * come before {@code @Startup} singletons and context listeners, in which applications migrate their database. This
 * class is loaded only if the Servlet API is present.
 *
 * <p>It is not a {@code ServletContainerInitializer}, because Open Liberty loads such a class even if it hides the
 * Servlet API from the application, which then does not start.
 */
public final class ServletStartup {
    private static final String SERVLET = "io.idempotent.startup";

    private ServletStartup() {}

    /**
     * Adds a servlet whose initialization tells the library that all of the application's listeners have run. This
     * works only if the argument, the payload of CDI's {@code @Initialized(ApplicationScoped.class)} event, is a
     * {@link ServletContext} that still accepts servlets.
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
                // Stay below Integer.MAX_VALUE, which some servers read as "do not load at startup".
                servlet.setLoadOnStartup(Integer.MAX_VALUE - 1);
            }
            return true;
        } catch (UnsupportedOperationException | IllegalStateException tooLate) {
            return false;
        }
    }

    private static void notifyRuntime(Consumer<IdempotencyRuntime> report) {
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
     * Reports the start and the stop of the application on Payara and GlassFish, which give a library no
     * {@code ServletContext}. They call this listener, which {@code META-INF/idempotent.tld} declares, after the
     * application's own listeners.
     */
    public static final class LastListener implements ServletContextListener {
        private volatile @Nullable IdempotencyRuntime runtime;

        /** Creates the listener. Only the container calls this constructor. */
        public LastListener() {
            // There is nothing to initialize.
        }

        @Override
        public void contextInitialized(ServletContextEvent event) {
            notifyRuntime(found -> {
                found.listenersInitialized();
                runtime = found;
            });
        }

        /**
         * Waits for the running calls. Payara and GlassFish destroy the EJBs, which those calls may need, before CDI
         * reports the shutdown.
         */
        @Override
        public void contextDestroyed(ServletContextEvent event) {
            Optional.ofNullable(runtime).ifPresent(IdempotencyRuntime::awaitRunningCalls);
        }
    }

    /**
     * A servlet without a mapping, whose initialization reports that the application has started. It does not extend
     * {@code GenericServlet}, because a Quarkus build without servlets would warn of a missing superclass.
     */
    public static final class LastServlet implements Servlet {
        private volatile @Nullable ServletConfig config;

        /** Creates the servlet, which the container initializes after the application's listeners. */
        public LastServlet() {
            // There is nothing to initialize.
        }

        @Override
        public void init(ServletConfig given) {
            config = given;
            notifyRuntime(IdempotencyRuntime::servletsInitialized);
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
            // There is nothing to do here, because the library stops when its beans are destroyed.
        }
    }
}
