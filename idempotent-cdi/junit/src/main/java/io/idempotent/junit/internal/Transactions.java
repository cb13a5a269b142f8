// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;

import com.arjuna.ats.arjuna.common.ObjectStoreEnvironmentBean;
import com.arjuna.ats.arjuna.common.arjPropertyManager;
import com.arjuna.ats.internal.arjuna.objectstore.VolatileStore;
import com.arjuna.ats.jta.common.JTAEnvironmentBean;
import com.arjuna.ats.jta.common.jtaPropertyManager;
import com.arjuna.common.internal.util.propertyservice.BeanPopulator;
import io.agroal.narayana.NarayanaTransactionIntegration;
import org.jboss.weld.transaction.spi.TransactionServices;

/** Connects Narayana to the pool and to Weld, which needs it for transactional observers. */
final class Transactions implements TransactionServices {
    private static final JTAEnvironmentBean NARAYANA = withoutRecovery();

    /** Recovery would write logs into the project's folder, and open a port. */
    private static JTAEnvironmentBean withoutRecovery() {
        arjPropertyManager.getCoordinatorEnvironmentBean().setTransactionStatusManagerEnable(false);
        Stream.of(
                        BeanPopulator.getDefaultInstance(ObjectStoreEnvironmentBean.class),
                        BeanPopulator.getNamedInstance(ObjectStoreEnvironmentBean.class, "communicationStore"))
                .forEach(store -> store.setObjectStoreType(VolatileStore.class.getName()));
        return jtaPropertyManager.getJTAEnvironmentBean();
    }

    static TransactionSynchronizationRegistry registry() {
        return NARAYANA.getTransactionSynchronizationRegistry();
    }

    static TransactionManager manager() {
        return NARAYANA.getTransactionManager();
    }

    static NarayanaTransactionIntegration forPool() {
        return new NarayanaTransactionIntegration(NARAYANA.getTransactionManager(), registry());
    }

    /** Returns whether the thread had a transaction, which the next test would have joined. */
    static boolean rollBackIfOpen() {
        if (registry().getTransactionStatus() == Status.STATUS_NO_TRANSACTION) {
            return false;
        }
        try {
            NARAYANA.getTransactionManager().rollback();
            return true;
        } catch (SystemException failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** Runs the work outside the thread's transaction, if there is one. */
    static <T> T whileSuspended(Supplier<T> work) {
        try {
            Transaction suspended = NARAYANA.getTransactionManager().suspend();
            try {
                return work.get();
            } finally {
                if (suspended != null) {
                    NARAYANA.getTransactionManager().resume(suspended);
                }
            }
        } catch (InvalidTransactionException | SystemException failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** It is not interposed, so that observers run before the pool ends its work, and after it has cleaned up. */
    @Override
    public void registerSynchronization(Synchronization observer) {
        try {
            NARAYANA.getTransactionManager().getTransaction().registerSynchronization(observer);
        } catch (RollbackException | SystemException failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Override
    public boolean isTransactionActive() {
        return isActive();
    }

    static boolean isActive() {
        int status = registry().getTransactionStatus();
        return status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK;
    }

    @Override
    public UserTransaction getUserTransaction() {
        return NARAYANA.getUserTransaction();
    }

    @Override
    public void cleanup() {
        // The transaction manager belongs to the process.
    }
}
