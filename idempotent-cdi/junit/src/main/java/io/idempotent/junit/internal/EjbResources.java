// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.reflect.Method;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import jakarta.ejb.EJBContext;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerService;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.transaction.UserTransaction;

import org.jspecify.annotations.Nullable;

/** Provides the {@code SessionContext} and the {@code TimerService} that session beans inject with {@code @Resource}. */
final class EjbResources {
    private final SessionBeans beans;
    private final SessionContext context = Proxies.handling(SessionContext.class, this::callContext);
    private final TimerService timers = Proxies.handling(TimerService.class, this::callTimers);
    private volatile boolean ignoresTimers;

    EjbResources(SessionBeans beans) {
        this.beans = beans;
    }

    Map<Class<?>, Object> listByType() {
        return Map.of(SessionContext.class, context, EJBContext.class, context, TimerService.class, timers);
    }

    /** A timer from the application's startup is no effect of the call under test. Like {@code @Schedule}, it never fires. */
    void ignoreTimersDuring(Runnable startup) {
        ignoresTimers = true;
        try {
            startup.run();
        } finally {
            ignoresTimers = false;
        }
    }

    /** A test's own context gets no call about transactions, so that a mock cannot swallow a rollback. */
    private @Nullable Object callContext(Object self, Method method, Object[] arguments)
            throws ReflectiveOperationException {
        return switch (method.getName()) {
            case "setRollbackOnly" -> {
                EjbCall.current().requireContainerTransaction().setRollbackOnly();
                yield null;
            }
            case "getRollbackOnly" ->
                EjbCall.current().requireContainerTransaction().getRollbackOnly();
            case "getUserTransaction" -> findUserTransaction(EjbCall.current().bean());
            case "getBusinessObject" -> findBusinessObject(EjbCall.current().bean());
            case "getContextData" -> EjbCall.current().contextData();
            case "getTimerService" -> timers;
            case "getCallerPrincipal" -> findCaller();
            default -> method.invoke(requireStandIn(SessionContext.class, method), arguments);
        };
    }

    private static UserTransaction findUserTransaction(SessionBean bean) {
        if (!bean.managesTransactions()) {
            throw new IllegalStateException("getUserTransaction needs @TransactionManagement(BEAN)");
        }
        return new Transactions().getUserTransaction();
    }

    private Object findBusinessObject(SessionBean bean) {
        if (bean.isStateful()) {
            throw beans.unsupported().rejectFeature(bean.type(), "getBusinessObject of a stateful bean");
        }
        return EjbReferences.createReference(
                beans.findCdiBeans(bean::equals).findAny().orElseThrow());
    }

    private Principal findCaller() {
        return findStandIn(Principal.class)
                .or(() -> findStandIn(SessionContext.class).map(SessionContext::getCallerPrincipal))
                .orElse(() -> "anonymous");
    }

    private @Nullable Object callTimers(Object self, Method method, Object[] arguments)
            throws ReflectiveOperationException {
        if (!ignoresTimers || findStandIn(TimerService.class).isPresent()) {
            return method.invoke(requireStandIn(TimerService.class, method), arguments);
        }
        return method.getReturnType() == Timer.class
                ? Proxies.of(Timer.class, ofTimer -> requireStandIn(Timer.class, ofTimer))
                : List.of();
    }

    private <T> T requireStandIn(Class<T> type, Method method) {
        return findStandIn(type)
                .orElseThrow(() -> beans.unsupported()
                        .reject("@IdempotentTest has no "
                                + type.getSimpleName() + "." + method.getName() + "; "
                                + ServerResources.adviseStandIn(type)));
    }

    /** The application may itself produce the resources of this class as beans. */
    private <T> Optional<T> findStandIn(Class<T> type) {
        return CDI.current().select(type).stream()
                .filter(bean -> !listByType().containsValue(bean))
                .findAny();
    }
}
