// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.context.SessionScoped;
import jakarta.enterprise.inject.spi.DefinitionException;
import jakarta.enterprise.inject.spi.DeploymentException;

import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.junit5.ExtensionContextUtils;
import org.jboss.weld.junit5.WeldInitiator;
import org.jboss.weld.junit5.WeldJunit5Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/** Starts a {@link TestServer} whenever Weld's extension starts a container, and stops it afterwards. */
public final class IdempotentExtension extends WeldJunit5Extension
        implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {
    private static final Namespace SERVERS = Namespace.create(IdempotentExtension.class);

    private record Running(ExtensionContext owner, TestServer server) {}

    /** JUnit calls this constructor. */
    public IdempotentExtension() {
        // The state is in JUnit's store.
    }

    @Override
    protected void weldInit(ExtensionContext context, Weld weld, WeldInitiator.Builder builder) {
        TestServer server = new TestServer();
        // It is stored first, so that it is also closed after a failed start.
        context.getStore(SERVERS).put(Running.class, new Running(context, server));
        server.prepare(Declaration.of(context), weld);
        builder.activate(RequestScoped.class, SessionScoped.class);
    }

    @Override
    protected void validateInitiator(List<Field> fields) {
        throw new ExtensionConfigurationException(
                "@IdempotentTest sets up Weld itself; remove the @WeldSetup field, and list its beans in 'include'");
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        start(context, super::beforeAll);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        start(context, super::beforeEach);
        if (Limits.isTransactional(context)) {
            System.getLogger(IdempotentExtension.class.getName())
                    .log(Level.WARNING, context.getRequiredTestMethod() + ": " + Limits.TRANSACTIONAL);
        }
    }

    private static void start(ExtensionContext context, Consumer<ExtensionContext> startWeld) {
        ExtensionContext.Store ofClass = storeOfClass(context);
        if (ofClass.get(context.getRequiredTestClass()) != null) {
            throw new TestAbortedException("The deployment has failed for an earlier test of this class");
        }
        try {
            running(context).ifPresentOrElse(shared -> join(shared, context), () -> startWeld.accept(context));
        } catch (RuntimeException | Error failure) {
            // Weld does not free a container that has failed to start, and another try would fail in the same way.
            if (failure instanceof DeploymentException || failure instanceof DefinitionException) {
                ofClass.put(context.getRequiredTestClass(), failure);
            }
            Optional<TestServer> server = running(context).map(Running::server);
            if (Limits.explainFailedStart(failure, context, server) instanceof RuntimeException explained) {
                throw explained;
            }
            throw failure;
        }
    }

    private static ExtensionContext.Store storeOfClass(ExtensionContext context) {
        return context.getTestMethod().isEmpty()
                ? context.getStore(SERVERS)
                : storeOfClass(context.getParent().orElseThrow());
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw explain(failure, context);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw explain(failure, context);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw explain(failure, context);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw explain(failure, context);
    }

    private static Throwable explain(Throwable failure, ExtensionContext context) {
        return Limits.explain(failure, context, running(context).map(Running::server));
    }

    /** Weld's extension would start a second container for a class that is nested in one with PER_CLASS. */
    private static void join(Running shared, ExtensionContext context) {
        if (context.getTestInstances().isEmpty()) {
            return;
        }
        if (!isSame(Declaration.of(shared.owner()), Declaration.of(context))) {
            throw new ExtensionConfigurationException(
                    "A nested class with its own @IdempotentTest or beans needs its own"
                            + " container; remove @TestInstance(PER_CLASS) from "
                            + shared.owner().getRequiredTestClass().getName());
        }
        WeldInitiator weld = ExtensionContextUtils.getInitiatorFromStore(shared.owner());
        // The instances that an enclosing context has are injected already.
        long injected = Stream.iterate(
                        context.getParent(),
                        Optional::isPresent,
                        parent -> parent.get().getParent())
                .flatMap(parent -> parent.get().getTestInstances().stream())
                .findFirst()
                .orElseThrow()
                .getAllInstances()
                .size();
        context.getRequiredTestInstances().getAllInstances().stream()
                .skip(injected)
                .forEach(weld::injectNonContextual);
    }

    private static boolean isSame(Declaration outer, Declaration nested) {
        return outer.annotations().equals(nested.annotations())
                && new BeanSelection(outer).selected().equals(new BeanSelection(nested).selected());
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return super.supportsParameter(
                parameter, running(context).map(Running::owner).orElse(context));
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return super.resolveParameter(
                parameter, running(context).map(Running::owner).orElse(context));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        boolean wasOpen = Transactions.rollBackIfOpen();
        try {
            running(context).ifPresent(own -> own.server().finishTest());
        } finally {
            stop(context, super::afterEach);
        }
        if (wasOpen) {
            throw new IllegalStateException("The test left a transaction open; commit it or roll it back");
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        Transactions.rollBackIfOpen();
        stop(context, super::afterAll);
    }

    private static void stop(ExtensionContext context, Consumer<ExtensionContext> stopWeld) {
        running(context).filter(running -> running.owner().equals(context)).ifPresent(own -> {
            try {
                stopWeld.accept(context);
            } finally {
                // An older weld-junit5 leaves the stopped container in the store, where JUnit would close it again.
                ExtensionContextUtils.setContainerToStore(context, null);
                own.server().close();
            }
        });
    }

    private static Optional<Running> running(ExtensionContext context) {
        return Optional.ofNullable(context.getStore(SERVERS).get(Running.class, Running.class));
    }
}
