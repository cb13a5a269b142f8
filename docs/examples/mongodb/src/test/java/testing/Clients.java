// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import com.mongodb.ReadConcern;
import com.mongodb.client.model.Filters;
import org.bson.Document;

import static org.assertj.core.api.Assertions.assertThat;
import static testing.Processes.eventually;

/** The load. Each client sends every order to all nodes at once, and retries until a node confirms it. */
public final class Clients implements AutoCloseable {
    private static final String BATCH = "/orders/batch";
    private static final List<String> PATHS = List.of("/orders", "/orders", "/orders/import", BATCH);
    private static final Set<String> CONFIRMED_BATCH = Set.of("[\"RAN\"]", "[\"REPLAYED\"]");

    private final String prefix = UUID.randomUUID() + "-";
    private final List<Node> nodes;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> running = new ArrayList<>();
    private final Set<String> confirmed = ConcurrentHashMap.newKeySet();
    private final Set<String> receipts = ConcurrentHashMap.newKeySet();
    private volatile boolean isStopped;

    /** Returns when the load has begun. */
    public Clients(Node... nodes) {
        this.nodes = List.of(nodes);
        for (String path : PATHS) {
            running.add(threads.submit(() -> {
                while (!isStopped) {
                    placeUntilConfirmed(path, newNumber());
                }
            }));
        }
        awaitMoreOrders();
    }

    public static String order(String number, int quantity) {
        return new Document("number", number).append("quantity", quantity).toJson();
    }

    public String newNumber() {
        return prefix + UUID.randomUUID();
    }

    /** Sends an order once, and notes a confirmation. The result is the status, or 0 without a response. */
    public CompletableFuture<Integer> send(Node node, String path, String number) {
        boolean isBatch = path.equals(BATCH);
        String body = isBatch ? "[" + order(number, 1) + "]" : order(number, 1);
        return node.postAsync(path, number, body).handle((response, failure) -> {
            int status = failure == null ? response.statusCode() : 0;
            if (status == 200 && !isBatch) {
                receipts.add(Document.parse(response.body()).getString("id"));
                confirmed.add(number);
            } else if (status == 200 && CONFIRMED_BATCH.contains(response.body())) {
                confirmed.add(number);
            }
            return status;
        });
    }

    public void placeUntilConfirmed(String path, String number) {
        eventually().until(() -> {
            List<CompletableFuture<Integer>> statuses =
                    nodes.stream().map(node -> send(node, path, number)).toList();
            for (CompletableFuture<Integer> status : statuses) {
                assertThat(status.join()).isIn(0, 200, 409, 500, 503);
            }
            return confirmed.contains(number);
        });
    }

    private void awaitMoreOrders() {
        int goal = confirmed.size() + 20;
        eventually().until(() -> confirmed.size() >= goal);
    }

    /** Ends the load, and checks that MongoDB has each confirmed order once, with the id of its receipts. */
    public void assertNoOrderDoubledOrLost(Cluster mongo) throws Exception {
        awaitMoreOrders();
        isStopped = true;
        for (Future<?> client : running) {
            client.get();
        }
        // Unlike a plain read, this one waits for a shard that has yet to apply a commit.
        List<Document> stored = mongo.collection("orders")
                .withReadConcern(ReadConcern.LINEARIZABLE)
                .find(Filters.regex("number", "^" + prefix))
                .into(new ArrayList<>());
        assertThat(stored)
                .extracting(order -> order.getString("number"))
                .containsExactlyInAnyOrderElementsOf(confirmed);
        assertThat(stored).extracting(order -> order.getString("_id")).containsAll(receipts);
        System.out.println(stored.size() + " orders, none doubled or lost");
    }

    @Override
    public void close() {
        isStopped = true;
        threads.shutdownNow();
    }
}
