// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.sql.SQLException;
import java.util.List;

import io.agroal.api.AgroalDataSource;

/** MariaDB or MySQL without a binary log, and with a buffer pool that holds all the data. */
abstract sealed class InnoDbUnderTest extends DatabaseUnderTest permits MariaDbUnderTest, MySqlUnderTest {
    static final List<String> OPTIONS =
            List.of("--bind-address=127.0.0.1", "--innodb-buffer-pool-size=1G", "--innodb-flush-log-at-trx-commit=1");

    abstract String xaDataSource();

    /** A pool whose transactions are XA branches. Each has one resource, so it commits in one phase. */
    final AgroalDataSource xaPool(int port, String database) throws SQLException {
        return pool(factory -> factory.jdbcUrl(url(port, database)).connectionProviderClassName(xaDataSource()));
    }

    @Override
    final Inbox.Sql inboxSql() {
        return new Inbox.Sql(
                List.of(
                        "CREATE TABLE ledger (id BIGINT AUTO_INCREMENT PRIMARY KEY)",
                        "CREATE TABLE inbox (id VARBINARY(255) PRIMARY KEY, received TIMESTAMP DEFAULT NOW(), result BLOB)",
                        "CREATE TABLE complete_inbox (id VARBINARY(255) PRIMARY KEY, hash BINARY(32) NOT NULL,"
                                + " received TIMESTAMP(6) NOT NULL DEFAULT NOW(6), result BLOB, INDEX (received))"),
                "INSERT INTO ledger () VALUES ()",
                "INSERT IGNORE INTO %s");
    }

    @Override
    final void analyze(String database) throws SQLException {
        execute(database, "ANALYZE TABLE inbox, complete_inbox, article, idempotency_reservation");
    }

    /** The pages in use. The table's own size grows a megabyte at a time. */
    @Override
    final long storedBytes(String database) throws SQLException {
        return number(
                database,
                "SELECT COUNT(*) * @@innodb_page_size FROM information_schema.innodb_buffer_page"
                        + " WHERE page_type = 'INDEX' AND table_name LIKE '%idempotency_reservation%'");
    }
}
