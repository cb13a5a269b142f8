// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.portable;

import java.sql.Types;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import io.idempotent.internal.store.sql.portable.Vendor.Code;
import io.idempotent.internal.store.sql.portable.Vendor.Setting;
import io.idempotent.internal.store.sql.portable.Vendor.Syntax;
import io.idempotent.internal.store.sql.standard.OldestVersion;
import io.idempotent.internal.store.sql.statement.TextEncoding;

import static io.idempotent.internal.store.sql.StatementDialect.Fault.DUPLICATE;
import static io.idempotent.internal.store.sql.StatementDialect.Fault.LOCKED;
import static io.idempotent.internal.store.sql.StatementDialect.Fault.ROLLED_BACK;
import static io.idempotent.internal.store.sql.StatementDialect.Fault.TRANSIENT;

/** Describes each database product that the {@link PortableDialect} supports. */
public final class Vendors {
    /**
     * Describes Oracle. Its INSERT, UPDATE and DELETE have no lock timeout, except for ORA-02049 in XA transactions. So
     * the query timeout ends a wait, and its error ORA-01013 counts as a lock timeout.
     */
    public static final Vendor ORACLE = new Vendor(
            "oracle",
            new OldestVersion("Oracle", 19, 0),
            false,
            new Syntax("SYS_EXTRACT_UTC(SYSTIMESTAMP)", "FROM DUAL", "NUMBER(19)", "DBMS_LOB.SUBSTR(r.result, 1, 2)")
                    .withLengthFunction("LENGTHB")
                    .withTransactionId("DBMS_TRANSACTION.LOCAL_TRANSACTION_ID"),
            List.of(
                    Code.numbers(DUPLICATE, 1),
                    Code.numbers(LOCKED, 54, 1013, 2049, 30006),
                    Code.numbers(TRANSIENT, 60, 8177)),
            LockWait.Cancellation.BY_QUERY_TIMEOUT,
            TextEncoding.UNICODE.escapingEmpty(),
            Optional.of("SELECT 1 FROM NLS_DATABASE_PARAMETERS p"
                    + " WHERE p.parameter = 'NLS_CHARACTERSET' AND p.value <> 'AL32UTF8'"),
            Types.VARCHAR,
            Vendor.Driver.STANDARD,
            new TableLookup.ThroughSynonyms("""
                    SELECT table_owner FROM (
                      SELECT owner, table_name AS name, owner AS table_owner, 1 AS precedence FROM SYS.ALL_TABLES
                      UNION ALL
                      SELECT s.owner, s.synonym_name, t.owner, CASE s.owner WHEN 'PUBLIC' THEN 3 ELSE 2 END
                      FROM SYS.ALL_SYNONYMS s JOIN SYS.ALL_TABLES t ON t.owner = s.table_owner AND t.table_name = s.table_name)
                    WHERE name = ? AND (owner = ? OR precedence = 3) ORDER BY precedence"""),
            List.of());

    /**
     * Describes SQL Server 2019, which is version 15, and later. Azure SQL Database and Managed Instance (engine
     * editions 5 and 8) report version 12, so they are exempt from the version check.
     */
    public static final Vendor SQL_SERVER = new Vendor(
            "sqlserver",
            new OldestVersion(
                    "SQL Server",
                    15,
                    0,
                    Optional.of("SELECT 1 WHERE CAST(SERVERPROPERTY('EngineEdition') AS INT) IN (5, 8)")),
            false,
            new Syntax("SYSUTCDATETIME()", "", "BIGINT", "SUBSTRING(r.result, 2, 1)")
                    .withLengthFunction("DATALENGTH")
                    .withTransactionId("CURRENT_TRANSACTION_ID()"),
            List.of(Code.numbers(DUPLICATE, 2601, 2627), Code.numbers(LOCKED, 1222), Code.numbers(TRANSIENT, 1205)),
            new LockWait.OfSession("SELECT @@LOCK_TIMEOUT", "SET LOCK_TIMEOUT ", Duration.ofMillis(1)),
            TextEncoding.UNICODE,
            Optional.empty(),
            Types.NVARCHAR,
            Vendor.Driver.STANDARD,
            new TableLookup.ByObjectId(),
            List.of(
                    new Setting(
                            "SELECT 1 FROM sys.databases WHERE database_id = DB_ID() AND is_read_committed_snapshot_on = 0",
                            "READ_COMMITTED_SNAPSHOT is off, so lease renewal would wait for other transactions. Run"
                                    + " ALTER DATABASE CURRENT SET READ_COMMITTED_SNAPSHOT ON."),
                    new Setting(
                            "SELECT 1 WHERE (@@OPTIONS & 16384) <> 0",
                            "XACT_ABORT is on, so a duplicate key or a lock timeout would roll back the caller's"
                                    + " transaction. Run SET XACT_ABORT OFF as the datasource's initialization SQL."),
                    new Setting(
                            "SELECT 1 WHERE (@@OPTIONS & 512) <> 0",
                            "NOCOUNT is on, so the driver does not report whether a statement changed a row. Run"
                                    + " SET NOCOUNT OFF as the datasource's initialization SQL."),
                    // The driver reports the level that it has set, and misses one that initialization SQL has set.
                    new Setting(
                            "SELECT 1 FROM sys.dm_exec_sessions WHERE session_id = @@SPID AND transaction_isolation_level <> 2",
                            "The session's isolation level is not READ COMMITTED. Remove SET TRANSACTION ISOLATION LEVEL"
                                    + " from the datasource's initialization SQL.")));

    /**
     * Describes Db2 for Linux, Unix and Windows. SQLCODE -911 and -913 are lock timeouts if their reason code is 68, and
     * deadlocks otherwise. Only -911 ends the transaction.
     */
    public static final Vendor DB2 = new Vendor(
            "db2",
            new OldestVersion("Db2 LUW", 11, 5),
            false,
            new Syntax(
                            "CURRENT TIMESTAMP - CURRENT TIMEZONE",
                            "FROM SYSIBM.SYSDUMMY1",
                            "BIGINT",
                            "CAST(SUBSTR(r.result, 2, 1) AS VARCHAR(1) FOR BIT DATA)")
                    .withLengthFunction("LENGTH"),
            List.of(
                    Code.numbers(DUPLICATE, -803),
                    Code.numbers(ROLLED_BACK, -911).withMessage("SQLERRMC=68\\b|\"68\""),
                    Code.numbers(LOCKED, -913).withMessage("SQLERRMC=68\\b|\"68\""),
                    Code.numbers(TRANSIENT, -911, -913)),
            new LockWait.OfSession("VALUES CURRENT LOCK TIMEOUT", "SET CURRENT LOCK TIMEOUT ", Duration.ofSeconds(1)),
            TextEncoding.UNICODE.countingBytes(),
            Optional.empty(),
            Types.VARCHAR,
            Vendor.Driver.STANDARD,
            new TableLookup.InCurrentSchema(),
            List.of(new Setting(
                    "SELECT 1 FROM SYSIBMADM.DBCFG WHERE name = 'cur_commit' AND value <> 'ON'",
                    "cur_commit is not on, so lease renewal would wait for other transactions. Run"
                            + " UPDATE DB CFG USING cur_commit ON, and restart the database.")));

    /**
     * Describes Derby. Its clock shows only local time, so the schema script declares the function
     * {@code idempotent_clock}. Derby can neither compare a BLOB nor skip its first byte, so the kind of an outcome is
     * checked in Java.
     */
    public static final Vendor DERBY = new Vendor(
            "derby",
            new OldestVersion("Derby", 10, 15),
            true,
            new Syntax(
                    "idempotent_clock()",
                    "FROM SYSIBM.SYSDUMMY1",
                    "BIGINT",
                    "CAST(r.result AS BLOB(2))",
                    "CAST(:outcome_kind AS CHAR(1) FOR BIT DATA) IS NOT NULL",
                    "1 = 1",
                    "LENGTH",
                    "WITH UR",
                    Optional.empty()),
            List.of(
                    Code.states(DUPLICATE, "23505"),
                    Code.states(ROLLED_BACK, "40XL1", "40XL2"),
                    Code.states(TRANSIENT, "40001")),
            new LockWait.OfDatabase(),
            TextEncoding.UNICODE,
            Optional.empty(),
            Types.VARCHAR,
            new Vendor.Driver(false, Optional.empty()),
            new TableLookup.InCurrentSchema(),
            List.of());

    /**
     * Describes HSQLDB. A statement that waits for a lock ignores its query timeout there, so a timer cancels it.
     * SQLState 40502 reports the cancelled statement.
     */
    public static final Vendor HSQLDB = new Vendor(
            "hsqldb",
            new OldestVersion("HSQLDB", 2, 7),
            true,
            new Syntax("UNIX_MILLIS()", "FROM (VALUES (0))", "BIGINT", "SUBSTRING(r.result FROM 2 FOR 1)")
                    .withTransactionId("TRANSACTION_ID()"),
            List.of(Code.states(DUPLICATE, "23505"), Code.states(LOCKED, "40502"), Code.states(TRANSIENT, "40001")),
            LockWait.Cancellation.BY_TIMER,
            TextEncoding.UNICODE,
            Optional.empty(),
            Types.VARCHAR,
            new Vendor.Driver(false, Optional.of(Pattern.compile("(?i):hsqldb:(hsql|http)s?://"))),
            new TableLookup.InCurrentSchema(),
            List.of(new Setting(
                    "SELECT 1 FROM (VALUES (0)) WHERE TRANSACTION_CONTROL() <> 'MVCC'",
                    "The database locks whole tables, so calls with different keys would wait for each other. Run"
                            + " SET DATABASE TRANSACTION CONTROL MVCC.")));

    private Vendors() {}
}
