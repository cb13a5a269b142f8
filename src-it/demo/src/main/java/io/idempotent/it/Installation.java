// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;

import io.idempotent.testing.RedisProcess;

/** The sample on Payara Micro beside Redis, each a process of its own. */
public final class Installation implements AutoCloseable {

    private final RedisProcess redis;
    private volatile PayaraMicro server;

    private Installation(RedisProcess redis, PayaraMicro server) {

        this.redis = redis;
        this.server = server;
    }

    /**
     * Starts both. The build names the server's jar and the WAR in two system properties.
     *
     * @param name of the directory beside the server's jar where they keep their files; it is emptied first, so that the
     *     database begins empty, and left at the end, for whoever wants to read the logs
     */
    public static Installation start(String name) {
        Path jar = Path.of(System.getProperty("payara.jar")).toAbsolutePath();
        Path war = Path.of(System.getProperty("sample.war")).toAbsolutePath();
        Path directory = EmptyDirectory.at(jar.resolveSibling(name));
        RedisProcess redis = RedisProcess.started();
        try {
            Map<String, String> environment =
                    Map.of("IDEMPOTENT_REDIS_ADDRESS", redis.address(), "IDEMPOTENT_REDIS_TIMEOUT", "PT5S");
            return new Installation(redis, PayaraMicro.start(jar, war, directory, "api/ledger", environment));
        } catch (RuntimeException failed) {
            redis.close();
            throw failed;
        }
    }

    public RedisProcess redis() {
        return redis;
    }

    /** Starts an empty Redis in the place of the one that was killed. */
    public void restartRedis() {
        redis.restart();
    }

    public PayaraMicro server() {
        return server;
    }

    /**
     * Kills the server, and returns when it is back at the same address, with all that was committed before. H2 alone would
     * write the last half second of it to the disk too late.
     */
    public synchronized void restartServer() {
        try (Connection connection = DriverManager.getConnection(server.databaseUrl());
                Statement statement = connection.createStatement()) {
            statement.execute("CHECKPOINT SYNC");
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
        server.kill();
        server = server.again();
    }

    /** Waits until the server ends and is not started again. */
    public void awaitEnd() throws InterruptedException {
        PayaraMicro awaited;
        do {
            awaited = server;
            awaited.awaitEnd();
        } while (isReplaced(awaited));
    }

    private synchronized boolean isReplaced(PayaraMicro ended) {
        return server != ended;
    }

    public SampleClient desk() {
        return new SampleClient(server.address());
    }

    @Override
    public void close() {
        server.close();
        redis.close();
    }
}
