// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package testing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs an empty replica set of one member, to try the service by hand. */
public final class LocalMongo {
    private LocalMongo() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int port = Integer.getInteger("mongodb.port", 27017);
        try (Cluster mongo = Cluster.replicaSet(Path.of("target"), List.of(port))) {
            System.out.println("MongoDB runs at " + mongo.url() + " until you press Ctrl-C.");
            Thread.currentThread().join();
        }
    }
}
