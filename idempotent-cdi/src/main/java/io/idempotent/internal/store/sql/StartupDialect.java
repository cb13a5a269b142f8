// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.TableNames;
import io.idempotent.internal.store.sql.statement.TextEncoding;

/** What startup asks of a database: its schema, its version and its settings. */
public interface StartupDialect {

    /** Returns the name of the resource folder that contains the schema scripts of this database. */
    String name();

    /** Returns whether this product needs a sequence to restore the generated id, and the user cannot use that one. */
    default boolean lacksSpareSequence(Connection connection, String sequence) throws SQLException {
        return false;
    }

    /**
     * Returns a statement of {@code schema.sql} as the library runs it, which is with the optional migrations. The
     * released script cannot get those, because migration tools store its checksum.
     *
     * @param object the default name of the table or index that the statement creates
     */
    default String improve(String object, String ddl) {
        return ddl;
    }

    /** Returns whether a reservation table has {@link DatabaseFeatures.Feature#NARROW_LEASE_INDEX}. */
    default boolean hasNarrowLeaseIndex(Connection connection, String table) throws SQLException {
        return false;
    }

    /**
     * Returns the schema in which the connection's statements find a table. Returns empty if the table does not exist,
     * or if this database always looks in the connection's current schema.
     */
    Optional<String> schemaOf(Connection connection, String table) throws SQLException;

    /**
     * Returns true if a table is certainly missing, or hidden from this user. This spares a statement that would fail,
     * which some drivers log.
     *
     * @param table the name with its prefix, and without its schema
     */
    default boolean lacksTable(Connection connection, TableNames names, String table) throws SQLException {
        return false;
    }

    /** One column of the key of an index, with both names as the database spells them. */
    record IndexColumn(String index, String column) {}

    /**
     * Returns the key columns of a table's indexes, in their order within each index. Returns empty if the caller should
     * read them from the JDBC metadata instead.
     *
     * @param table the table's name as it is written in a statement
     */
    default Optional<List<IndexColumn>> indexColumns(Connection connection, String table, boolean onlyUnique)
            throws SQLException {
        return Optional.empty();
    }

    /**
     * Runs DDL on a connection in auto-commit mode. The DDL waits only briefly for open transactions, because the calls
     * of all nodes queue behind it.
     */
    void executeDdl(Connection connection, String ddl) throws SQLException;

    /**
     * Returns a name that identifies the server and this database. A copy of the database on another server has another
     * name.
     */
    String serverName(Session session) throws SQLException;

    /**
     * Returns a number that changes if a table of the application is dropped and created again, and not if it is altered.
     * The result is empty if the database has no such number, or no such table.
     */
    default Optional<Long> tableId(Connection connection, String table) throws SQLException {
        return Optional.empty();
    }

    /** Returns the encoding that fits strings into the character set of the tables. */
    TextEncoding encoding(Session session) throws SQLException;

    /** Returns every statement that the store sends to this database after startup, so that startup can check them. */
    List<Sql> statements();

    /** Makes the database parse a statement without running it, and throws if the database rejects it. */
    void parse(Connection connection, String text) throws SQLException;

    /**
     * Returns a sentence that says why the server is not supported, usually because its version is too old. Returns
     * empty if the server is supported.
     */
    Optional<String> unsupportedVersion(Session session) throws SQLException;

    /** Returns the server's product name and version for the log, or empty if the JDBC driver reports them correctly. */
    default Optional<String> realProduct(Connection connection) throws SQLException {
        return Optional.empty();
    }

    /** Returns the server's own name, or empty if the JDBC driver always reports a URL that identifies the server. */
    default Optional<String> serverBehindUrl(Connection connection) throws SQLException {
        return Optional.empty();
    }

    /** Returns a warning for the log if the project's tests have not run on this database product. */
    default Optional<String> untested() {
        return Optional.empty();
    }

    /** Returns whether the driver can {@link #parse} a statement without running it. */
    default boolean canParse(Session session) throws SQLException {
        return true;
    }

    /**
     * Returns the real product name of a server that presents itself as this dialect's database, but is known to be
     * another, compatible product. Returns empty for any other server.
     */
    default Optional<String> compatibleProduct(Session session) throws SQLException {
        return Optional.empty();
    }

    /** Returns one sentence, including the remedy, for each database setting that makes idempotent calls unsafe. */
    List<String> unsafeSettings(Session session) throws SQLException;

    /**
     * Returns a warning with the remedy if a database setting would reject some results of up to {@code maxResult}
     * bytes.
     */
    Optional<String> resultLimit(Session session, int maxResult) throws SQLException;

    /** Returns the optional migrations that follow the creation of the tables, because a released script never changes. */
    default List<String> scriptsForNewTables() {
        return List.of();
    }

    /**
     * Tests whether an insert can keep the id that its session has generated last. The caller rolls the test back.
     *
     * @param reservation the parameters of a row that the test may insert
     */
    default boolean insertsKeepId(Session session, Parameters reservation) throws SQLException {
        return false;
    }
}
