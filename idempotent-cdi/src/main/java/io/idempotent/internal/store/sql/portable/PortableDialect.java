// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.portable;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TimeZone;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Row.State;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.SqlOptions;
import io.idempotent.internal.store.sql.Undo;
import io.idempotent.internal.store.sql.standard.OldestVersion;
import io.idempotent.internal.store.sql.standard.StandardDialect;
import io.idempotent.internal.store.sql.statement.NamedSql;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.internal.store.sql.statement.TextEncoding;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;

/**
 * The dialect for every database that a {@link Vendor} describes. It uses only standard SQL and JDBC at READ COMMITTED,
 * and needs a unique constraint, conditional updates, and transactions that survive a duplicate key. It takes more
 * round trips than the other dialects, and its statements wait for locked rows instead of skipping them.
 */
public final class PortableDialect extends StandardDialect {
    private static final Sql CLOCK = Sql.of(Locks.NONE, "SELECT {clock} {one_row}");

    private static final Sql READ_RESERVATION = Sql.of(
            Locks.NONE,
            "SELECT {row_columns}, CAST(NULL AS {bigint}) AS renewed_left FROM {reservation} r WHERE r.digest = :digest");

    private static final Sql READ_ID = Sql.of(Locks.NONE, "SELECT id FROM {reservation} WHERE digest = :digest");

    private static final Sql READ_LEASE =
            Sql.of(Locks.NONE, "SELECT lease_until - {now} FROM {lease} WHERE reservation_id = :id AND owner = :owner");

    /**
     * Matches the statements that may be slow without waiting for a lock: queries, and updates that write a result.
     * Every other statement changes one small row.
     */
    private static final Pattern MAY_BE_SLOW = Pattern.compile("(?s)SELECT|UPDATE.* result = (?!NULL)");

    private static final Map<String, Integer> BINARY_TYPES =
            Map.of("result", Types.BLOB, "second_fingerprint", Types.VARBINARY);

    private final Vendor vendor;

    public PortableDialect(Vendor vendor) {
        this.vendor = vendor;
    }

    @Override
    public Optional<String> transactionId(Session session) throws SQLException {
        Optional<String> id = vendor.syntax().transactionId();
        if (id.isEmpty()) {
            return Optional.empty();
        }
        String select = "SELECT " + id.get() + " " + vendor.syntax().oneRow();
        return Optional.ofNullable(query(session.connection(), select));
    }

    @Override
    public String name() {
        return vendor.folder();
    }

    // Statements

    @Override
    public Map<String, String> expressions(SqlOptions options) {
        return PortableStatements.expressions(vendor.syntax());
    }

    @Override
    public String template(Sql statement) {
        return PortableStatements.TEMPLATES.getOrDefault(statement, statement.template());
    }

    @Override
    protected List<Sql> ownStatements() {
        return Stream.of(
                        List.of(CLOCK, READ_ID, READ_RESERVATION, READ_LEASE),
                        PortableRenewal.STATEMENTS,
                        LockProbe.STATEMENTS)
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Inserts the reservation, and reads its id with a second query. It avoids JDBC's generated keys, for which
     * Oracle's driver parses the table name out of the statement and mistakes a quoted schema for it.
     */
    @Override
    protected OptionalLong insertReservation(Session session, Parameters values) throws SQLException {
        if (Row.hasKeyExpired(session, values)) {
            return OptionalLong.empty();
        }
        session.update(SqlStatement.RESERVE, values);
        return OptionalLong.of(
                session.first(READ_ID, row -> row.getLong(1), values).orElseThrow());
    }

    @Override
    public Parameters parameters(Session session, NamedSql sql) throws SQLException {
        return sql.names().contains("now") ? Parameters.of("now", readClock(session)) : Parameters.NONE;
    }

    /**
     * Binds a parameter with an explicit type if it is NULL, because these drivers need that type. Strings are bound as
     * NVARCHAR if the vendor requires it.
     */
    @Override
    public void bind(PreparedStatement statement, int index, String name, Object value) throws SQLException {
        if (value instanceof Optional<?>) {
            statement.setNull(index, BINARY_TYPES.getOrDefault(name, Types.VARCHAR));
        } else if (value instanceof String text && vendor.stringType() == Types.NVARCHAR) {
            statement.setNString(index, text);
        } else {
            super.bind(statement, index, name, value);
        }
    }

    @Override
    public Undo setQueryTimeout(Session session, Statement statement, NamedSql sql) throws SQLException {
        return vendor.lockWait().limit(statement, seconds(sql.text(), session.options()), session::warn);
    }

    /**
     * Returns the query timeout for a statement, in seconds. If the database has no lock timeout, the query timeout
     * must also end waits for locks. Statements that are slow only when they wait for a lock then get the shorter
     * {@code lockWait} as their timeout.
     */
    private int seconds(String text, SqlOptions options) {
        return vendor.lockWait() instanceof LockWait.Cancellation
                        && !MAY_BE_SLOW.matcher(text).lookingAt()
                ? Math.toIntExact(Math.max(1, options.lockWait().toSeconds()))
                : options.statementSeconds();
    }

    /**
     * Reads the database's time in milliseconds, which the next statement gets as a parameter. The time is read first
     * so that the statement sees everything that was committed up to that time, for example the renewal of a lease.
     */
    private static long readClock(Session session) throws SQLException {
        return session.first(CLOCK, PortableDialect::millis, Parameters.NONE).orElseThrow();
    }

    private static long millis(ResultSet clock) throws SQLException {
        return clock.getMetaData().getColumnType(1) == Types.BIGINT
                ? clock.getLong(1)
                : clock.getTimestamp(1, new GregorianCalendar(TimeZone.getTimeZone(ZoneOffset.UTC), Locale.ROOT))
                        .toInstant()
                        .toEpochMilli();
    }

    @Override
    public Fault fault(SQLException error) {
        return vendor.errors().stream()
                .filter(code -> code.matches().test(error))
                .map(Vendor.Code::fault)
                .findFirst()
                .orElse(Fault.OTHER);
    }

    // Timeouts

    @Override
    public Optional<Duration> networkTimeout(SqlOptions options) {
        return vendor.driver().hasNetworkTimeout() ? super.networkTimeout(options) : Optional.empty();
    }

    @Override
    public Undo setTimeouts(Connection connection, SqlOptions options) throws SQLException {
        return vendor.lockWait().limit(connection, options.lockWait());
    }

    @Override
    public Undo disableLockWaits(Connection connection) throws SQLException {
        return vendor.lockWait().limit(connection, Duration.ZERO);
    }

    // Algorithms

    /**
     * Returns true for every claim, so that the key's row is read before the insert is tried. That avoids the failing
     * insert of a duplicate, which can lock the existing row until the caller's transaction ends. The read does no
     * harm, because at READ COMMITTED it does not affect what later statements see.
     */
    @Override
    public boolean readsFirst(KeyHint hint, boolean isClaim, Callable<Boolean> isSerializable) throws Exception {
        return isClaim || super.readsFirst(hint, isClaim, isSerializable);
    }

    /**
     * Reads the reservation and its renewed lease with two statements instead of a join. On a database whose reads take
     * locks, a join would hold the reservation while it waits for the lease row. It could then deadlock with an attempt
     * that is taking the key over. The two reads need not be consistent, because any later change of the row checks
     * both again.
     */
    @Override
    public Optional<Row> read(Session session, Digest digest) throws SQLException {
        Optional<Row> found = session.awaitedKeys()
                .observe(digest, session.first(READ_RESERVATION, Row::read, Parameters.of("digest", digest)));
        if (found.isEmpty() || found.get().state() != State.IN_PROGRESS) {
            return found;
        }
        Row row = found.get();
        return session.first(READ_LEASE, lease -> lease.getLong(1), row.asRead())
                .map(row::renewed)
                .or(() -> found);
    }

    @Override
    public boolean isLockedByCall(Session session, Digest digest) throws SQLException {
        return LockProbe.isLocked(this, session, digest);
    }

    @Override
    @SuppressWarnings("try") // the resource is only there to be closed
    public Acquisition claim(Session session, Claim claim) throws SQLException {
        try (Undo lockWaits = setTimeouts(session.connection(), session.options())) {
            return new PortableClaim(this, session, claim).run();
        }
    }

    @Override
    @SuppressWarnings("try") // the resource is only there to be closed
    public List<Acquisition> claimAll(Session session, List<Claim> claims) throws SQLException {
        try (Undo lockWaits = setTimeouts(session.connection(), session.options())) {
            return untilRejected(claims, claim -> new PortableClaim(this, session, claim).run());
        }
    }

    @Override
    public Map<Owner, Renewal.Answer> renew(Session session, List<Renewal> renewals) throws SQLException {
        return PortableRenewal.renew(session, renewals, readClock(session));
    }

    /** Puts each row into a transaction of its own, so that a purge never holds one lock while it waits for another. */
    @Override
    public List<List<Long>> purgeTransactions(List<Long> rows) {
        return rows.stream().map(List::of).toList();
    }

    // Startup

    @Override
    public Optional<String> schemaOf(Connection connection, String table) throws SQLException {
        return vendor.tableLookup().schemaOf(connection, table);
    }

    @Override
    public Optional<List<IndexColumn>> indexColumns(Connection connection, String table, boolean onlyUnique)
            throws SQLException {
        return vendor.tableLookup().indexColumns(connection, table, onlyUnique);
    }

    @Override
    @SuppressWarnings("try") // the resource is only there to be closed
    public void executeDdl(Connection connection, String ddl) throws SQLException {
        try (Undo lockWaits = disableLockWaits(connection)) {
            execute(connection, ddl);
        }
    }

    /**
     * Returns the JDBC URL with the catalog and schema. The URL's properties are left out, because they can contain a
     * password and can differ between nodes.
     */
    @Override
    public String serverName(Session session) throws SQLException {
        Connection connection = session.connection();
        String address = String.valueOf(connection.getMetaData().getURL()).split("[;?]|:\\w+=", 2)[0];
        return address + "/" + connection.getCatalog() + "/" + connection.getSchema();
    }

    @Override
    public TextEncoding encoding(Session session) throws SQLException {
        TextEncoding encoding = vendor.encoding();
        return vendor.notUnicode().isPresent()
                        && findsRow(session.connection(), vendor.notUnicode().get())
                ? encoding.asciiOnly()
                : encoding;
    }

    @Override
    protected OldestVersion oldestVersion() {
        return vendor.oldest();
    }

    @Override
    public Optional<String> unsupportedVersion(Session session) throws SQLException {
        Optional<String> server = findUnsupportedServer(session);
        if (server.isPresent()) {
            return server;
        }
        Optional<String> exemption = vendor.oldest().exemption();
        return exemption.isPresent() && findsRow(session.connection(), exemption.get())
                ? Optional.empty()
                : super.unsupportedVersion(session);
    }

    private Optional<String> findUnsupportedServer(Session session) throws SQLException {
        String url = String.valueOf(session.connection().getMetaData().getURL());
        return vendor.driver()
                .serverUrls()
                .filter(urls -> urls.matcher(url).find())
                .map(any -> vendor.oldest().product() + " as a network server is not supported, because its connection"
                        + " closes when a call waits for a lock. Run it embedded, or use another database.");
    }

    /**
     * Returns the major and minor version from the driver's numbers, because the version string of some drivers is
     * prose or a code.
     */
    @Override
    protected String version(Connection connection) throws SQLException {
        DatabaseMetaData database = connection.getMetaData();
        return database.getDatabaseMajorVersion() + "." + database.getDatabaseMinorVersion();
    }

    /**
     * Returns one sentence for each database setting that makes idempotent calls unsafe. Any isolation level other than
     * READ COMMITTED is such a setting. At a higher level, a transaction could miss that a lease was renewed after its
     * snapshot. Read locks could also last until the commit, and duplicates would then deadlock.
     */
    @Override
    public List<String> unsafeSettings(Session session) throws SQLException {
        List<String> problems = new ArrayList<>();
        if (session.connection().getTransactionIsolation() != Connection.TRANSACTION_READ_COMMITTED) {
            problems.add("On " + vendor.oldest().product() + " the library needs the isolation level READ COMMITTED."
                    + " Set it for the datasource, on Open Liberty by isolationLevel=\"TRANSACTION_READ_COMMITTED\".");
        }
        for (Vendor.Setting setting : vendor.unsafeSettings()) {
            if (findsRow(session.connection(), setting.query())) {
                problems.add(setting.problem());
            }
        }
        // No change of its settings would make an unsupported server safe, so the user is not asked for one.
        return problems.isEmpty()
                ? problems
                : findUnsupportedServer(session).map(List::of).orElse(problems);
    }

    @Override
    public Optional<String> untested() {
        return vendor.isTested()
                ? Optional.empty()
                : Optional.of("Support for " + vendor.oldest().product() + " is not yet run on the real server. Check"
                        + " your database with io.idempotent.testkit.CheckDatabase before you rely on it.");
    }

    private static boolean findsRow(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery(query)) {
            return found.next();
        }
    }
}
