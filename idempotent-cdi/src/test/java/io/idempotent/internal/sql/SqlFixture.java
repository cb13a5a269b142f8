// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import javax.sql.DataSource;

import io.idempotent.internal.settings.SchemaMode;
import io.idempotent.internal.sql.SqlDatabase.Options;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Owner;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;

import static org.assertj.core.api.Assertions.assertThat;

/** A database with our tables, and what tests do to it behind the store's back. */
final class SqlFixture implements AutoCloseable {
    static final Options PATIENT = new Options(Duration.ofSeconds(5), Duration.ofSeconds(9), 2, Duration.ofSeconds(5));
    static final Options IMPATIENT =
            new Options(Duration.ofMillis(300), Duration.ofSeconds(5), 2, Duration.ofMillis(200));

    private final JtaServer server;

    private SqlFixture(JtaServer server) {
        this.server = server;
    }

    static SqlFixture start() {
        return start(TestDatabase.H2);
    }

    static SqlFixture start(TestDatabase database) {
        return start(database, 80);
    }

    static SqlFixture start(TestDatabase database, int connections) {
        SqlFixture fixture = new SqlFixture(JtaServer.start(database, connections));
        assertThat(new Schema(fixture.database(IMPATIENT)).apply(SchemaMode.CREATE))
                .isEmpty();
        return fixture;
    }

    JtaServer server() {
        return server;
    }

    SqlDatabase database(Options options) {
        return database(dialect(), options);
    }

    SqlDatabase database(Options options, IntConsumer backoff) {
        return database(server.newTransaction(), dialect(), options, backoff);
    }

    Dialect dialect() {
        return Dialect.of(
                        server.database().isMySql()
                                ? "MySQL"
                                : server.database().name())
                .orElseThrow();
    }

    SqlDatabase database(Dialect dialect, Options options) {
        return database(server.newTransaction(), dialect, options, tries -> {});
    }

    private SqlDatabase database(
            ContainerTransactions transactions, Dialect dialect, Options options, IntConsumer backoff) {
        return new SqlDatabase(server.dataSource(), transactions, server.registry(), dialect, options, backoff);
    }

    /** The same database with transactions of a test. */
    SqlDatabase database(ContainerTransactions transactions) {
        return database(transactions, dialect(), IMPATIENT, tries -> {});
    }

    /** The same database over another datasource. */
    SqlDatabase database(DataSource source, Options options) {
        return new SqlDatabase(source, server.newTransaction(), server.registry(), dialect(), options, tries -> {});
    }

    /** A store whose statements are changed, to show that a test would notice. */
    SqlStore broken(SqlStatement step, String text) {
        return broken(with(step, text));
    }

    SqlStore broken(Map<SqlStatement, String> statements) {
        return broken(server.newTransaction(), statements);
    }

    SqlStore broken(ContainerTransactions transactions, Map<SqlStatement, String> statements) {
        return new SqlStore(database(transactions, new BrokenDialect(dialect(), statements), IMPATIENT, tries -> {}));
    }

    /** All statements, one of them changed. */
    Map<SqlStatement, String> with(SqlStatement step, String text) {
        return with(dialect().statements(), step, text);
    }

    static Map<SqlStatement, String> with(Map<SqlStatement, String> statements, SqlStatement step, String text) {
        Map<SqlStatement, String> changed = new EnumMap<>(statements);
        changed.put(step, text);
        return changed;
    }

    /** The database with one statement changed. */
    SqlDatabase wording(SqlStatement step, String text) {
        return database(new BrokenDialect(dialect(), with(step, text)), IMPATIENT);
    }

    String textOf(SqlStatement step) {
        return dialect().statements().get(step);
    }

    /** A dialect that words its statements differently. */
    static final class BrokenDialect extends Dialect {
        private final Dialect sound;
        private final Map<SqlStatement, String> statements;

        BrokenDialect(Dialect sound, Map<SqlStatement, String> statements) {
            this.sound = sound;
            this.statements = statements;
        }

        @Override
        String name() {
            return sound.name();
        }

        @Override
        Map<SqlStatement, String> statements() {
            return statements;
        }

        @Override
        String bound(Connection connection, Options options) throws SQLException {
            return sound.bound(connection, options);
        }

        @Override
        Optional<String> bounded(SqlStatement step, String text, Options options) {
            return sound.bounded(step, text, options);
        }

        @Override
        String withoutWaiting(Connection connection) throws SQLException {
            return sound.withoutWaiting(connection);
        }

        @Override
        boolean goesOnAfterErrors() {
            return sound.goesOnAfterErrors();
        }

        @Override
        boolean refusesAtOnce() {
            return sound.refusesAtOnce();
        }

        @Override
        boolean timesOutStatements() {
            return sound.timesOutStatements();
        }

        @Override
        boolean locksGaps() {
            return sound.locksGaps();
        }

        @Override
        boolean seesWhatRefusesIt() {
            return sound.seesWhatRefusesIt();
        }

        @Override
        boolean isLocked(SQLException error) {
            return sound.isLocked(error);
        }

        @Override
        boolean isTransient(SQLException error) {
            return sound.isTransient(error);
        }

        @Override
        boolean isDuplicate(SQLException error) {
            return sound.isDuplicate(error);
        }
    }

    void end(Digest digest) {
        byte[] key = digest.value().toArray();
        server.execute(
                "UPDATE idempotency_reservation SET lease_until = reserved_at - 10, expires_at = reserved_at - 10"
                        + " WHERE digest = ?",
                key);
        server.execute(
                "UPDATE idempotency_lease SET lease_until = 0 WHERE reservation_id ="
                        + " (SELECT id FROM idempotency_reservation WHERE digest = ?)",
                key);
    }

    /** Another's row, in the calling thread's transaction. */
    void insertOpenly(Digest digest) {
        server.execute(
                "INSERT INTO idempotency_reservation (digest, tenant_id, operation, key_text, owner, fingerprint,"
                        + " state, attempt, reserved_at, lease_until, expires_at, recovery)"
                        + " VALUES (?, '-', 'another', 'key', ?, ?, 'P', 1, 1, 1, 1, 'A')",
                digest.value().toArray(),
                Row.owner(Owner.fresh()).toArray(),
                new byte[Fingerprint.LENGTH]);
    }

    void makeDue(Digest digest) {
        server.execute(
                "UPDATE idempotency_reservation SET ask_at = 0 WHERE digest = ?",
                digest.value().toArray());
    }

    void clear() {
        List.of("idempotency_lease", "idempotency_reservation")
                .forEach(table -> server.execute("DELETE FROM " + table));
    }

    @Override
    public void close() {
        server.close();
    }
}
