// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi.model;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;

import io.idempotent.spi.Digest;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.StoreContract;
import io.idempotent.testkit.FaultContract;
import io.idempotent.testkit.InspectionContract;
import io.idempotent.testkit.JobContract;
import io.idempotent.testkit.SecondFingerprintContract;
import io.idempotent.testkit.StoreFixture;
import io.idempotent.testkit.TransactionContract;

/** Gives a {@link ModelStore} to all contracts. It advances the store's clock, so no test waits for a lease. */
record ModelFixture(ModelDatabase database, ModelStore store) implements StoreFixture {
    static ModelFixture of(BiPredicate<String, Mistake> mistakes) {
        ModelDatabase database = new ModelDatabase();
        return new ModelFixture(database, new ModelStore(database, mistakes));
    }

    @Override
    public void end(Digest digest) {
        expire(digest, Duration.ofSeconds(1));
    }

    private void expire(Digest digest, Duration ago) {
        Row row = (Row) Objects.requireNonNull(database.committed.get(digest));
        database.committed.put(digest, row.endingAt(database.now().minus(ago)));
        database.committed.remove(row.hold().owner());
    }

    @Override
    public void letStoreTimePass(Duration time) {
        database.advanceClock(time);
    }

    @Override
    public void begin() {
        database.begin();
        database.takeSnapshot();
    }

    @Override
    public void commit() {
        database.commit();
    }

    @Override
    public void rollback() {
        database.rollback();
    }

    List<Object> contracts(Duration longestStep) {
        return List.of(
                storeContract(),
                new TransactionContract(this) {},
                new InspectionContract(this) {},
                new SecondFingerprintContract(this) {},
                new JobContract(this) {},
                faultContract(longestStep));
    }

    private StoreContract storeContract() {
        class OnModelClock extends StoreContract implements StoreFixture {
            @Override
            public IdempotencyStore store() {
                return store;
            }

            @Override
            public void end(Digest digest) {
                ModelFixture.this.end(digest);
            }

            @Override
            public void letStoreTimePass(Duration time) {
                database.advanceClock(time);
            }
        }
        return new OnModelClock();
    }

    private FaultContract faultContract(Duration longestStep) {
        return new FaultContract(this, longestStep) {
            @Override
            protected void setReachable(boolean isReachable) {
                database.isReachable = isReachable;
            }

            @Override
            protected void setRollbackOnly() {
                database.current().orElseThrow().isRollbackOnly = true;
            }

            @Override
            protected void purge(Digest digest) {
                expire(digest, Duration.ofDays(2));
                store.purge();
            }
        };
    }
}
