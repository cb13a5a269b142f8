// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;

import static shop.Shop.ran;

/** Calls the methods whose results and payloads 1.1.0 was the first to store, and describes what a Java caller gets. */
@Path("office/{method}")
@ApplicationScoped
public class Office {
    @Inject
    Clerk clerk;

    @POST
    @Produces("text/plain;charset=UTF-8")
    public String call(@PathParam("method") String method, @QueryParam("amount") @DefaultValue("10") int amount) {
        return Shop.describe(() -> switch (method) {
            case "tree" -> clerk.tree("k-1", tree(amount));
            case "clock" -> clerk.clock("k-1");
            case "graph" -> clerk.graph("k-1", new Basket(amount));
            case "transient" -> clerk.withTransient("k-1", new Draft(amount, "first"));
            case "other-transient" -> clerk.withTransient("k-1", new Draft(amount, "second"));
            case "child-fails" -> clerk.charge("k-1", amount, true);
            case "child" -> clerk.charge("k-1", amount, false);
            case "job" -> {
                clerk.job();
                yield "nothing";
            }
            default -> throw new IllegalArgumentException(method);
        });
    }

    private static JsonNode tree(int amount) {
        ObjectNode tree = JsonNodeFactory.instance.objectNode().put("amount", amount).putNull("remark");
        tree.putArray("lines").add("thé").add(0.5).add(true).add(9_007_199_254_740_993L);
        return tree;
    }

    public static class Entry {
        private final Instant createdAt = Instant.now();

        public Instant getCreatedAt() {
            return createdAt;
        }

        @Override
        public String toString() {
            return "entry of " + createdAt;
        }
    }

    public static class Basket {
        public final List<Item> items = new ArrayList<>();

        Basket(int amount) {
            items.add(new Item(this, amount));
        }
    }

    public static class Item {
        public final Basket basket;
        public final int amount;

        Item(Basket basket, int amount) {
            this.basket = basket;
            this.amount = amount;
        }
    }

    public static class Draft {
        public final int amount;
        private final transient String cached;

        Draft(int amount, String cached) {
            this.amount = amount;
            this.cached = cached;
        }

        public String getCached() {
            return cached;
        }
    }

    @ApplicationScoped
    public static class Clerk {
        @Inject
        IdempotencyContext context;

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "tree", key = "#{key}", payload = "#{tree}")
        public JsonNode tree(String key, JsonNode tree) {
            return ran(tree);
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "clock", key = "#{key}")
        public Entry clock(String key) {
            return ran(new Entry());
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "graph", key = "#{key}", payload = "#{basket}")
        public String graph(String key, Basket basket) {
            return ran("packed");
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "transient", key = "#{key}", payload = "#{draft}")
        public String withTransient(String key, Draft draft) {
            return ran("saved");
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "child-use", key = "#{key}", payload = "#{amount}")
        public String charge(String key, int amount, boolean fails) {
            String childKey = ran(context.childKey("charge"));
            if (fails) {
                throw new IllegalStateException("not now");
            }
            return childKey;
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "job", period = "1d")
        public void job() {
            ran("job");
        }
    }
}
