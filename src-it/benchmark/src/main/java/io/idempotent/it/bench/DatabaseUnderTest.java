// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionSynchronizationRegistryImple;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.agroal.api.configuration.supplier.AgroalConnectionFactoryConfigurationSupplier;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.narayana.NarayanaTransactionIntegration;

/** A database server that flushes every commit, and what it has spent so far. */
abstract sealed class DatabaseUnderTest implements AutoCloseable permits PostgresUnderTest, InnoDbUnderTest {
    private static final int CONNECTIONS = Selection.connections();

    /** CPU microseconds of the server and of this process. */
    record Cpu(long server, long client) {}

    abstract String name();

    abstract int port();

    /** The URL of a database, at the server's port or a proxy's. */
    abstract String url(int port, String database);

    /** The hand-written tables and statements, as this product spells them. */
    abstract Inbox.Sql inboxSql();

    /** Updates the planner's statistics: plans that were cached while a table was empty read all of it. */
    abstract void analyze(String database) throws SQLException;

    abstract ProcessHandle process();

    abstract long logBytes(String database) throws SQLException;

    /** The pages of the library's records and their indexes. */
    abstract long storedBytes(String database) throws SQLException;

    /** Creates a database with the hand-written tables. */
    final String createDatabase() throws SQLException {
        String database = "d" + UUID.randomUUID().toString().replace("-", "");
        execute("", "CREATE DATABASE " + database);
        for (String table : inboxSql().tables()) {
            execute(database, table);
        }
        for (String statement : Workload.tables()) {
            execute(database, statement);
        }
        return database;
    }

    /** What some work costs. */
    final Cpu spentOn(Callable<?> work) throws Exception {
        Map<Long, Long> before = cpuMicros();
        Duration clientBefore = clientCpu();
        work.call();
        long client = clientCpu().minus(clientBefore).toNanos() / 1000;
        long server = cpuMicros().entrySet().stream()
                .mapToLong(now -> now.getValue() - before.getOrDefault(now.getKey(), 0L))
                .sum();
        return new Cpu(server, client);
    }

    private static Duration clientCpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    private Map<Long, Long> cpuMicros() {
        Map<Long, Long> byProcess = new LinkedHashMap<>();
        Stream.concat(Stream.of(process()), process().descendants())
                .forEach(one ->
                        one.info().totalCpuDuration().ifPresent(cpu -> byProcess.put(one.pid(), cpu.toNanos() / 1000)));
        return byProcess;
    }

    /** A pool that Narayana controls. */
    final AgroalDataSource pool(int port, String database) throws SQLException {
        return pool(factory -> factory.jdbcUrl(url(port, database)));
    }

    /** Returns a pool at READ COMMITTED, which a lock in its caller's transaction needs. */
    final AgroalDataSource poolForLocks(int connections, String database) throws SQLException {
        return pool(
                connections,
                factory -> factory.jdbcUrl(url(port(), database))
                        .jdbcTransactionIsolation(TransactionIsolation.READ_COMMITTED));
    }

    static AgroalDataSource pool(UnaryOperator<AgroalConnectionFactoryConfigurationSupplier> factory)
            throws SQLException {
        return pool(CONNECTIONS, factory);
    }

    private static AgroalDataSource pool(
            int connections, UnaryOperator<AgroalConnectionFactoryConfigurationSupplier> factory) throws SQLException {
        NarayanaTransactionIntegration narayana = new NarayanaTransactionIntegration(
                com.arjuna.ats.jta.TransactionManager.transactionManager(),
                new TransactionSynchronizationRegistryImple());
        return AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier()
                .connectionPoolConfiguration(pool -> pool.initialSize(connections)
                        .maxSize(connections)
                        .transactionIntegration(narayana)
                        .connectionFactoryConfiguration(factory)));
    }

    final void execute(String database, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(port(), database));
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    final List<String> column(String database, String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(port(), database));
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }

    final long number(String database, String query) throws SQLException {
        return Long.parseLong(column(database, query).get(0));
    }

    static ProcessHandle processIn(Path pidFile) throws IOException {
        return ProcessHandle.of(
                        Long.parseLong(Files.readAllLines(pidFile).get(0).strip()))
                .orElseThrow();
    }
}
