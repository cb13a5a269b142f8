// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;

import jakarta.ejb.EJBException;
import jakarta.ejb.EJBTransactionRequiredException;
import jakarta.ejb.EJBTransactionRolledbackException;
import jakarta.ejb.TransactionAttributeType;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.internal.server.ejb.EjbDescriptor;
import org.jspecify.annotations.Nullable;

/** One call or lifecycle callback of a session bean, with the transaction and exception rules of Enterprise Beans 4.0. */
final class EjbCall {
    private static final ThreadLocal<@Nullable EjbCall> CURRENT = new ThreadLocal<>();

    private final SessionBeans beans;
    private final SessionBean bean;
    private final InvocationContext invocation;
    private final TransactionAttributeType attribute;
    private MethodEnding ending = MethodEnding.NOT_CALLED;

    EjbCall(SessionBeans beans, SessionBean bean, InvocationContext invocation, TransactionAttributeType attribute) {
        this.beans = beans;
        this.bean = bean;
        this.invocation = invocation;
        this.attribute = attribute;
    }

    /** Returns the innermost call of this thread. */
    static EjbCall current() {
        EjbCall call = CURRENT.get();
        if (call == null) {
            throw new IllegalStateException("A SessionContext works only during a call of a session bean");
        }
        return call;
    }

    @Nullable
    Object run() throws Exception {
        if (Transactions.isActive()) {
            return switch (attribute) {
                case REQUIRED, MANDATORY, SUPPORTS -> proceed(EJBTransactionRolledbackException::new);
                case REQUIRES_NEW -> runSuspended(this::runInNewTransaction);
                case NOT_SUPPORTED -> runSuspended(this::runWithoutTransaction);
                case NEVER -> throw new EJBException(invocation.getMethod() + " must not be called in a transaction");
            };
        }
        // During an observer that runs after the commit, the thread still has the completed transaction.
        if (Transactions.registry().getTransactionStatus() != Status.STATUS_NO_TRANSACTION) {
            beans.requireSupportAfterCompletion(bean, attribute);
        }
        return switch (attribute) {
            case REQUIRED, REQUIRES_NEW -> runSuspended(this::runInNewTransaction);
            case SUPPORTS, NOT_SUPPORTED, NEVER -> runSuspended(this::runWithoutTransaction);
            case MANDATORY ->
                throw new EJBTransactionRequiredException(invocation.getMethod() + " needs a transaction");
        };
    }

    private static @Nullable Object runSuspended(Callable<@Nullable Object> work) throws Exception {
        Transaction suspended = Transactions.manager().suspend();
        try {
            return work.call();
        } finally {
            if (suspended != null) {
                Transactions.manager().resume(suspended);
            }
        }
    }

    private @Nullable Object runInNewTransaction() throws Exception {
        Transactions.manager().begin();
        try {
            return proceed(EJBException::new);
        } finally {
            endTransaction();
        }
    }

    private static void endTransaction() throws Exception {
        try {
            if (Transactions.registry().getRollbackOnly()) {
                Transactions.manager().rollback();
            } else {
                Transactions.manager().commit();
            }
        } catch (RollbackException failure) {
            throw new EJBTransactionRolledbackException(failure.getMessage(), failure);
        }
    }

    private @Nullable Object runWithoutTransaction() throws Exception {
        try {
            return proceed(EJBException::new);
        } finally {
            rejectOpenTransaction();
        }
    }

    /** A server lets only a stateful bean leave its own transaction open until a later call. */
    private void rejectOpenTransaction() {
        if (Transactions.rollBackIfOpen() && ending != MethodEnding.SYSTEM_EXCEPTION) {
            ending = MethodEnding.SYSTEM_EXCEPTION;
            throw bean.isStateful()
                    ? beans.unsupported().rejectFeature(bean.type(), "a UserTransaction that spans several calls")
                    : new EJBException(bean.name() + " has left its transaction open");
        }
    }

    private @Nullable Object proceed(BiFunction<String, Exception, EJBException> wrapSystemException) throws Exception {
        EjbCall outer = CURRENT.get();
        CURRENT.set(this);
        try {
            Object result = invocation.proceed();
            ending = MethodEnding.RETURNED;
            return result;
        } catch (Exception | Error failure) {
            applyRollbackRules(failure);
            if (ending != MethodEnding.SYSTEM_EXCEPTION) {
                throw failure;
            }
            EJBException wrapped = wrapSystemException.apply(
                    failure.toString(), failure instanceof Exception cause ? cause : new RuntimeException(failure));
            throw wrapped.getClass().isInstance(failure) ? (EJBException) failure : wrapped;
        } finally {
            CURRENT.set(outer);
        }
    }

    private void applyRollbackRules(Throwable failure) {
        ending = MethodEnding.classify(failure, EjbDescriptor.of(bean.ejbClass()), invocation.getMethod());
        if (ending != MethodEnding.APPLICATION_EXCEPTION && Transactions.isActive()) {
            Transactions.registry().setRollbackOnly();
        }
        beans.requireSupport(bean, failure);
    }

    /** Returns the transaction that {@code setRollbackOnly} and {@code getRollbackOnly} refer to. */
    TransactionSynchronizationRegistry requireContainerTransaction() {
        return switch (attribute) {
            case REQUIRED, REQUIRES_NEW, MANDATORY -> Transactions.registry();
            case SUPPORTS, NOT_SUPPORTED, NEVER ->
                throw new IllegalStateException("setRollbackOnly and getRollbackOnly need the transaction attribute"
                        + " REQUIRED, REQUIRES_NEW or MANDATORY");
        };
    }

    SessionBean bean() {
        return bean;
    }

    Map<String, Object> contextData() {
        return invocation.getContextData();
    }

    MethodEnding ending() {
        return ending;
    }
}
