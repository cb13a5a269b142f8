// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.threads;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.ExecutionException;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.build.compatible.spi.BuildCompatibleExtension;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import io.idempotent.it.guarantee.threads.Orders.Receipt;
import io.idempotent.it.scenarios.Database;

/** Only the WAR without the library has this class. */
@Path("control")
@ApplicationScoped
public class Control {
    @Inject
    Database database;

    @Resource
    ManagedExecutorService executor;

    /** Weld holds the last application that had such an extension, as the library does. */
    public static class Extension implements BuildCompatibleExtension {}

    /**
     * Uses ordinary features that the library uses, too. On JDK 17, a pool's thread holds the class loader of the code that
     * has started it, and the JDK holds the last record whose methods it has linked.
     */
    @POST
    @Path("features")
    public String useFeatures() throws InterruptedException, ExecutionException {
        return executor.submit(() -> new HashSet<>(List.of(new Receipt("same"), new Receipt("same"))).toString())
                .get();
    }

    /** Holds several connections at once. */
    @POST
    @Path("connections/{count}")
    public void borrow(@PathParam("count") int count) throws SQLException {
        if (count > 0) {
            try (Connection held = database.connection()) {
                held.getMetaData();
                borrow(count - 1);
            }
        }
    }
}
