// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package store;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;

import com.arjuna.ats.jta.common.jtaPropertyManager;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Updates;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.StoreContract;
import io.idempotent.spi.Transition;
import io.idempotent.testkit.FaultContract;
import io.idempotent.testkit.InspectionContract;
import io.idempotent.testkit.JobContract;
import io.idempotent.testkit.SecondFingerprintContract;
import io.idempotent.testkit.StoreFixture;
import io.idempotent.testkit.TransactionContract;
import org.bson.Document;
import org.bson.conversions.Bson;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.Cluster;
import testing.Pause;
import testing.Wire;

import static com.mongodb.client.model.Filters.eq;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static store.StoredRecord.id;
import static testing.Processes.eventually;

/**
 * Runs all contracts of the test kit against a real replica set, in real JTA transactions.
 *
 * <p>The transaction manager is Narayana's, which needs no server. Outside Quarkus, add
 * {@code org.jboss.narayana.jta:narayana-jta:7.3.3.Final}, {@code org.jboss.logging:jboss-logging:3.6.1.Final} and
 * {@code jakarta.platform:jakarta.jakartaee-api:10.0.0}.
 */
class MongoStoreTest extends StoreContract implements StoreFixture {
    static final TransactionManager MANAGER =
            jtaPropertyManager.getJTAEnvironmentBean().getTransactionManager();
    static final TransactionSynchronizationRegistry REGISTRY =
            jtaPropertyManager.getJTAEnvironmentBean().getTransactionSynchronizationRegistry();
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    @AutoClose
    static Cluster mongo;

    static MongoTransactions transactions;

    MongoStore store = MongoStore.open(mongo.database(), transactions, TIMEOUT);

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        mongo = Cluster.replicaSet(folder, 1);
        transactions = new MongoTransactions(mongo.client(), MANAGER, REGISTRY);
    }

    @Override
    public IdempotencyStore store() {
        return store;
    }

    @Override
    public void end(Digest digest) {
        Bson expired = Updates.set("until", Instant.now().minusSeconds(1));
        Document record = mongo.collection(MongoStore.RECORDS).findOneAndUpdate(eq(id(digest)), expired);
        mongo.collection(MongoStore.LEASES).updateOne(eq(record.get("owner")), expired);
    }

    @Override
    public void begin() throws Exception {
        MANAGER.begin();
        // The first read takes the transaction's snapshot, as a method's own work would.
        transactions.call(
                session -> mongo.collection(MongoStore.RECORDS).find(session).first());
    }

    @Override
    public void commit() throws Exception {
        MANAGER.commit();
    }

    @Override
    public void rollback() throws Exception {
        MANAGER.rollback();
    }

    @Nested
    class Transactions extends TransactionContract {
        Transactions() {
            super(MongoStoreTest.this);
        }
    }

    @Nested
    class Inspection extends InspectionContract {
        Inspection() {
            super(MongoStoreTest.this);
        }
    }

    @Nested
    class SecondFingerprint extends SecondFingerprintContract {
        SecondFingerprint() {
            super(MongoStoreTest.this);
        }
    }

    @Nested
    class Jobs extends JobContract {
        Jobs() {
            super(MongoStoreTest.this);
        }
    }

    @Nested
    class Faults extends FaultContract {
        Faults() {
            super(MongoStoreTest.this, Duration.ofSeconds(20));
            store = MongoStore.open(mongo.database(), transactions, Duration.ofSeconds(5));
        }

        @Override
        protected void setReachable(boolean isReachable) {
            Document failure = Document.parse("{failCommands: ['find', 'update', 'findAndModify'], errorCode: 8}");
            mongo.admin(new Document("configureFailPoint", "failCommand")
                    .append("mode", isReachable ? "off" : "alwaysOn")
                    .append("data", failure));
        }

        @Override
        protected void setRollbackOnly() {
            REGISTRY.setRollbackOnly();
        }

        @Override
        protected void purge(Digest digest) {
            awaitPurge(MongoStore.RECORDS, id(digest));
        }
    }

    @Test
    void purge_removesRecordAndLease_andTheFencingTokenStillGrows() {
        Hold abandoned = acquired(anyDigest());
        assertThat(store.renew(List.of(renewal(abandoned)))).containsExactly(Renewal.Answer.CONFIRMED);

        awaitPurge(MongoStore.RECORDS, id(abandoned.digest()));
        awaitPurge(MongoStore.LEASES, id(abandoned.owner()));

        assertThat(acquired(abandoned.digest()).fence().orElseThrow())
                .isGreaterThan(abandoned.fence().orElseThrow());
        assertThat(store.completeApart(abandoned, keep("late"))).isEqualTo(Transition.NOT_OWNER);
    }

    private static void awaitPurge(String name, String id) {
        MongoCollection<Document> collection = mongo.collection(name);
        Bson longExpired = Updates.set("until", Instant.now().minus(Duration.ofDays(1)));
        assertThat(collection.updateOne(eq(id), longExpired).getModifiedCount()).isOne();
        eventually().until(() -> collection.countDocuments(eq(id)) == 0);
    }

    @Test
    void replyToAReservationIsLost_theDriversRetryAcquires() throws Exception {
        try (Wire wire = new Wire();
                MongoClient client = MongoClients.create(wire.urlOf(mongo))) {
            MongoTransactions ofClient = new MongoTransactions(client, MANAGER, REGISTRY);
            MongoStore behindWire = MongoStore.open(client.getDatabase("shop"), ofClient, TIMEOUT);
            Digest digest = anyDigest();
            Pause pause = wire.pauseAt(Pause.Step.AFTER_RESERVATION, id(digest));
            pause.drop();

            assertThat(behindWire.acquire(reservation(digest))).isInstanceOf(Acquisition.Acquired.class);
            pause.awaitReached();
        }
    }

    @Test
    void standaloneServer_isRejected(@TempDir Path folder) throws IOException {
        try (Cluster standalone = Cluster.standalone(folder)) {
            assertThatThrownBy(() -> MongoStore.open(standalone.database(), transactions, TIMEOUT))
                    .hasMessageContaining("--replSet");
        }
    }
}
