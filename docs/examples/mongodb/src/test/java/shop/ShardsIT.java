// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.bson.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import store.MongoStore;
import testing.Clients;
import testing.Cluster;
import testing.Node;
import testing.Pause;

import static org.assertj.core.api.Assertions.assertThat;

/** An order and its record commit together, even if they are on different shards. */
class ShardsIT {
    @Test
    void twoShards_nodeIsKilled_noOrderIsDoubledOrLost(@TempDir Path folder) throws Exception {
        try (Cluster mongo = Cluster.twoShards(folder)) {
            for (String collection : List.of("idempotency_records", "idempotency_leases", "orders")) {
                Document byId = new Document("_id", "hashed");
                mongo.collection(collection).createIndex(byId);
                mongo.admin(new Document("shardCollection", "shop." + collection).append("key", byId));
            }

            killANodeUnderLoad(mongo);

            assertThat(countsByShard(mongo, "orders")).hasSize(2).doesNotContain(0L);
            assertThat(countsByShard(mongo, MongoStore.RECORDS)).hasSize(2).doesNotContain(0L);
            List<String> commitsAcrossShards = List.of("transactions", "commitTypes", "twoPhaseCommit", "successful");
            Document router = mongo.admin(new Document("serverStatus", 1));
            assertThat(router.getEmbedded(commitsAcrossShards, Long.class)).isPositive();
            assertThat(mongo.collection("reports").countDocuments()).isPositive();
        }
    }

    private static void killANodeUnderLoad(Cluster mongo) throws Exception {
        try (Node first = new Node(mongo, "idempotent.lease=5s");
                Node second = new Node(mongo, "idempotent.lease=5s");
                Clients clients = new Clients(first, second)) {
            String number = clients.newNumber();
            Pause pause = first.wire().pauseAt(Pause.Step.AFTER_COMMIT, number);
            CompletableFuture<Integer> status = clients.send(first, "/orders", number);
            pause.awaitReached();

            first.kill();
            pause.drop();

            assertThat(status.join()).isZero();
            clients.placeUntilConfirmed("/orders", number);
            clients.assertNoOrderDoubledOrLost(mongo);
        }
    }

    private static List<Long> countsByShard(Cluster mongo, String collection) {
        return mongo.collection(collection)
                .aggregate(List.of(Document.parse("{$collStats: {count: {}}}")))
                .map(shard -> shard.get("count", Number.class).longValue())
                .into(new ArrayList<>());
    }
}
