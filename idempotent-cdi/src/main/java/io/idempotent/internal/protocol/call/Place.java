// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.call;

import java.time.Duration;
import java.util.function.Supplier;

import io.idempotent.internal.protocol.attempt.Attempt;
import io.idempotent.spi.Acquisition;

/** A call's place among the calls of this node that want the same key. Closing it leaves the line. */
interface Place extends AutoCloseable {

    /** Returns whether the call is first in line, and no call of this node holds the key. */
    boolean isTurn();

    /**
     * Returns whether the call may ask for a key that seems to be free. Unlike {@link #isTurn}, this is also true behind
     * a call of this node that has reserved the key, because that call may have lost its lease.
     */
    boolean mayAsk();

    /**
     * Returns whether the call is a duplicate that has stood behind a running call. It must read that call's result from
     * outside its transaction, because claiming a key that is newer than the snapshot can abort the transaction.
     */
    boolean awaitsResult();

    /** Returns whether the call should contact the store now. It need not while it stands in a line that moves. */
    boolean shouldPoll();

    /** Returns whether the call waits for a lock that has changed hands within the given time. */
    boolean hasChangedHandsWithin(Duration time);

    /** Runs one of the call's requests to the store. If that hangs, the next call in line may ask for the key. */
    Acquisition contactStore(Supplier<Acquisition> request);

    /** Reports that the running request is a claim that has its connection, so that it does not count as hanging. */
    void noteConnection();

    /** Returns how long the call pauses before its next poll, given the pause of a duplicate that waits alone. */
    Duration choosePause(Duration usual);

    /** Reports that the call has acquired the key, so that the next call waits for the end of this attempt. */
    void handTo(Attempt attempt);

    @Override
    void close();

    /** The place of a call that stands in no line, and asks for its key whenever it likes. */
    enum None implements Place {
        INSTANCE;

        @Override
        public boolean isTurn() {
            return true;
        }

        @Override
        public boolean mayAsk() {
            return true;
        }

        @Override
        public boolean awaitsResult() {
            return false;
        }

        @Override
        public boolean shouldPoll() {
            return true;
        }

        @Override
        public boolean hasChangedHandsWithin(Duration time) {
            return false;
        }

        @Override
        public Acquisition contactStore(Supplier<Acquisition> request) {
            return request.get();
        }

        @Override
        public void noteConnection() {
            // No call could pass this one.
        }

        @Override
        public Duration choosePause(Duration usual) {
            return usual;
        }

        @Override
        public void handTo(Attempt attempt) {
            // No call waits behind this one.
        }

        @Override
        public void close() {
            // There is no line to leave.
        }
    }
}
