// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.util.concurrent.Semaphore;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class EclipseLinkUnitTest {
    /** This class stands in for a unit of work of EclipseLink, and for that unit's session and change set. */
    public static final class Unit {
        private final Semaphore transactionLock = new Semaphore(1);
        private final boolean hasWritten;
        private boolean isWithinFlush;
        private boolean hasBegunTransaction;

        Unit(boolean hasWritten) {
            this.hasWritten = hasWritten;
        }

        public boolean isMergePending() {
            return true;
        }

        public Unit getParent() {
            return this;
        }

        public Unit getUnitOfWorkChangeSet() {
            return this;
        }

        public boolean hasChanges() {
            return hasWritten;
        }

        public Semaphore getTransactionMutex() {
            return transactionLock;
        }

        public void setWasTransactionBegunPrematurely(boolean hasBegun) {
            hasBegunTransaction = hasBegun;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void unit_neverFlushes_andReadsInTheTransactionOnlyIfItHasWritten(boolean hasWritten) throws Exception {
        Unit unit = new Unit(hasWritten);
        EclipseLinkUnit flushed = EclipseLinkUnit.ifFlushedByCommit(unit, false).orElseThrow();

        flushed.prepareForQueries();

        assertThat(unit.isWithinFlush).isTrue();
        assertThat(unit.hasBegunTransaction).isEqualTo(hasWritten);
        assertThat(unit.transactionLock.availablePermits()).isEqualTo(hasWritten ? 0 : 1);

        flushed.restore();

        assertThat(unit.isWithinFlush).isFalse();
        assertThat(unit.hasBegunTransaction).isFalse();
        assertThat(unit.transactionLock.availablePermits()).isOne();
    }
}
