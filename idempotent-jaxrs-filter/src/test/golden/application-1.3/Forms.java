// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.File;
import java.math.BigDecimal;
import java.nio.file.Paths;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotency;
import io.idempotent.Idempotent;
import io.idempotent.KeyPart;
import io.idempotent.Recovery;

import static shop.Shop.ran;

/** Calls methods with content keys. Their retention is an hour, so that no record expires during a test. */
@Path("forms")
@ApplicationScoped
public class Forms {
    @Inject
    FormService service;

    @Inject
    Idempotency idempotency;

    @POST
    @Path("content/{kind}")
    @Produces("text/plain;charset=UTF-8")
    public String submit(@PathParam("kind") String kind, @QueryParam("amount") @DefaultValue("10") int amount) {
        Order order = new Order(
                "",
                "long ".repeat(200),
                BigDecimal.valueOf(amount * 100L, 2),
                LocalDate.of(2026, 12, 30),
                Set.of("gift", "express"),
                Map.of("tea", List.of(1, 2), "milk", List.of()));
        return Shop.describe(() -> switch (kind) {
            case "record" -> service.order(order);
            case "bean" -> service.register("north", new Member(amount));
            case "null" -> service.register("branch-" + amount, null);
            case "tree" ->
                service.importTree(
                        Json.createObjectBuilder().add("amount", amount).build());
            case "upload" ->
                service.upload(new Upload(new File("a.csv"), Paths.get("in", "b.csv"), new byte[] {(byte) amount}));
            case "programmatic" ->
                idempotency
                        .operation("content-programmatic", String.class)
                        .recovery(Recovery.RETRY)
                        .build()
                        .key("north", KeyPart.content(order))
                        .call(() -> ran("built"));
            default -> throw new IllegalArgumentException(kind);
        });
    }

    /** At level 1.3, all guests who send this key count as one caller. */
    @POST
    @Path("guest")
    @Produces("application/json")
    @Tickets.Shared
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "guest-form", key = "#{key}", anonymous = AnonymousAccess.ALLOW)
    public Tickets.Ticket guest(@QueryParam("key") String key) {
        return ran(new Tickets.Ticket("T-1"));
    }

    public record Order(
            String coupon,
            String remark,
            BigDecimal amount,
            LocalDate due,
            Set<String> options,
            Map<String, List<Integer>> sizes) {}

    public record Upload(File file, java.nio.file.Path path, byte[] bytes) {}

    public static class Member {
        private final int points;

        Member(int points) {
            this.points = points;
        }

        public int getPoints() {
            return points;
        }
    }

    @ApplicationScoped
    public static class FormService {
        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "content-record", key = "#{content(order)}", includePrincipal = true, retention = "1h")
        public String order(Order order) {
            return ran("ordered for " + order.amount());
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "content-bean", key = "#{branch}:#{content(member)}", retention = "1h")
        public String register(String branch, Member member) {
            return ran("registered at " + branch);
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "content-tree", key = "#{content(tree)}", retention = "1h")
        public String importTree(JsonObject tree) {
            return ran("imported " + tree);
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "content-upload", key = "#{content(upload)}", retention = "1h")
        public String upload(Upload upload) {
            return ran("uploaded");
        }
    }
}
