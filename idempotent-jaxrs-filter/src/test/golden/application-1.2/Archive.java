// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.File;
import java.net.URI;
import java.net.URL;
import java.nio.file.Paths;
import java.nio.file.attribute.FileTime;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;

import static shop.Shop.ran;

/** Calls the methods whose keys, payloads and results 1.2.0 was the first to store, and describes what a Java caller gets. */
@Path("archive/{method}")
@ApplicationScoped
public class Archive {
    @Inject
    Archivist archivist;

    @POST
    @Produces("text/plain;charset=UTF-8")
    public String call(@PathParam("method") String method, @QueryParam("amount") @DefaultValue("10") int amount) {
        return Shop.describe(() -> switch (method) {
            case "file" ->
                archivist.store(
                        Paths.get("in", "a.csv"),
                        new Scan(
                                new File("b.csv"),
                                FileTime.fromMillis(amount),
                                URI.create("file:/c.csv").toURL(),
                                Double.NaN,
                                Double.NEGATIVE_INFINITY));
            case "constant" -> archivist.status("constant") == Status.OPEN;
            case "look-alike" -> archivist.status("look-alike") == Status.OPEN;
            case "child-fails" -> archivist.send("k-1", amount, "charge", true);
            case "used-child" -> archivist.send("k-1", amount, "charge", false);
            case "new-child" -> archivist.send("k-1", amount, "refund", false);
            default -> throw new IllegalArgumentException(method);
        });
    }

    public record Scan(File file, FileTime modified, URL source, double ratio, double lowest) {}

    public static final class Status {
        public static final Status OPEN = new Status("open");
        public static final Status CLOSED = new Status("closed");

        public final String name;

        public Status(String name) {
            this.name = name;
        }
    }

    @ApplicationScoped
    public static class Archivist {
        @Inject
        IdempotencyContext context;

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "scan", key = "#{path}", payload = "#{scan}")
        public String store(java.nio.file.Path path, Scan scan) {
            return ran("stored");
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "status", key = "#{key}")
        public Status status(String key) {
            return ran(key.equals("constant") ? Status.OPEN : new Status("open"));
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "named-child", key = "#{key}", payload = "#{amount}")
        public String send(String key, int amount, String child, boolean fails) {
            String childKey = ran(context.childKey(child));
            if (fails) {
                throw new IllegalStateException("not now");
            }
            return childKey;
        }
    }
}
