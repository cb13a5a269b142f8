// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package store;

import java.util.function.Function;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

import com.mongodb.ReadConcern;
import com.mongodb.ReadPreference;
import com.mongodb.TransactionOptions;
import com.mongodb.WriteConcern;
import com.mongodb.client.ClientSession;
import org.jspecify.annotations.Nullable;

/**
 * Lets JTA commit a MongoDB transaction in one phase, so that a failed commit reaches the caller.
 *
 * <p>After a timeout, another thread rolls back while the method still runs. A command that slipped in after that
 * rollback would commit by itself, so commands and the end of the transaction share a lock.
 */
final class SessionResource implements XAResource {
    private static final TransactionOptions DURABLE = TransactionOptions.builder()
            .readPreference(ReadPreference.primary())
            .readConcern(ReadConcern.SNAPSHOT)
            .writeConcern(WriteConcern.MAJORITY)
            .build();

    private final ClientSession session;
    private boolean isUnused = true;

    SessionResource(ClientSession session) {
        this.session = session;
        session.startTransaction(DURABLE);
    }

    synchronized <T extends @Nullable Object> T call(Function<ClientSession, T> commands) {
        if (!session.hasActiveTransaction()) {
            throw new IllegalStateException("The transaction has ended, for example by a timeout");
        }
        isUnused = false;
        return commands.apply(session);
    }

    synchronized boolean isUnused() {
        return isUnused;
    }

    /** After a timeout there is nothing to abort, so this method throws and begins no transaction. */
    synchronized void restart() {
        session.abortTransaction();
        session.startTransaction(DURABLE);
        isUnused = true;
    }

    /**
     * Reports an unknown outcome as a rollback, too, because a transaction manager can report a success after
     * {@code XAER_RMFAIL}. If the commit did succeed, the record shows that, and the call or its retry returns the result.
     * On Payara, also log the failure here, because that server drops the cause of an {@code XAException}.
     */
    @Override
    public synchronized void commit(Xid xid, boolean onePhase) throws XAException {
        try (session) {
            session.commitTransaction();
        } catch (RuntimeException failure) {
            throw rolledBack(failure);
        }
    }

    /** Always fails, because JTA calls this method only if the transaction has a second resource. */
    @Override
    public int prepare(Xid xid) throws XAException {
        close();
        throw rolledBack(new IllegalStateException("MongoDB must be the only resource of its transaction"));
    }

    @Override
    public void rollback(Xid xid) {
        close();
    }

    /** Closing the session aborts its transaction. */
    synchronized void close() {
        session.close();
    }

    private static XAException rolledBack(Exception cause) {
        XAException rolledBack = new XAException(XAException.XA_RBROLLBACK);
        rolledBack.initCause(cause);
        return rolledBack;
    }

    @Override
    public void start(Xid xid, int flags) {}

    @Override
    public void end(Xid xid, int flags) {}

    @Override
    public void forget(Xid xid) {}

    @Override
    public Xid[] recover(int flags) {
        return new Xid[0];
    }

    @Override
    public boolean isSameRM(XAResource other) {
        return equals(other);
    }

    @Override
    public int getTransactionTimeout() {
        return 0;
    }

    @Override
    public boolean setTransactionTimeout(int seconds) {
        return false;
    }
}
