// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.dialect;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.h2.H2Dialect;
import io.idempotent.internal.store.sql.innodb.MariaDbDialect;
import io.idempotent.internal.store.sql.innodb.MySqlDialect;
import io.idempotent.internal.store.sql.portable.PortableDialect;
import io.idempotent.internal.store.sql.portable.Vendor;
import io.idempotent.internal.store.sql.portable.Vendors;
import io.idempotent.internal.store.sql.postgresql.PostgresDialect;

/** Lists the supported databases, and selects the dialect for a JDBC product name. */
public final class Dialects {
    /** The supported databases. Each is recognised by a substring of its JDBC product name. */
    private static final List<Entry> ALL = List.of(
            new Entry("PostgreSQL", PostgresDialect::new),
            new Entry("MariaDB", MariaDbDialect::new),
            new Entry("MySQL", MySqlDialect::new),
            new Entry("H2", H2Dialect::new),
            portable(Vendors.ORACLE, "Oracle"),
            portable(Vendors.SQL_SERVER, "Microsoft SQL Server"),
            // Db2 LUW reports its platform after the slash. The slash excludes Db2 for z/OS and for i, which are other
            // products.
            portable(Vendors.DB2, "DB2/"),
            portable(Vendors.DERBY, "Apache Derby"),
            portable(Vendors.HSQLDB, "HSQL Database Engine"));

    private record Entry(String name, String product, Supplier<Dialect> dialect) {
        Entry(String product, Supplier<Dialect> dialect) {
            this(product, product, dialect);
        }
    }

    private Dialects() {}

    private static Entry portable(Vendor vendor, String product) {
        return new Entry(vendor.oldest().product(), product, () -> new PortableDialect(vendor));
    }

    /**
     * Creates a new dialect instance for one database.
     *
     * @param product what {@link java.sql.DatabaseMetaData#getDatabaseProductName()} returns
     * @throws IllegalArgumentException if the database is not supported
     */
    public static Dialect of(String product) {
        return find(product)
                .orElseThrow(() ->
                        new IllegalArgumentException("The database " + product + " is not supported; use " + names()));
    }

    /** Creates a dialect like {@link #of}, but returns empty if the database is not supported. */
    public static Optional<Dialect> find(String product) {
        return ALL.stream()
                .filter(entry -> product.toLowerCase(Locale.ROOT)
                        .contains(entry.product().toLowerCase(Locale.ROOT)))
                .findFirst()
                .map(entry -> entry.dialect().get());
    }

    private static String names() {
        List<String> names = ALL.stream().map(Entry::name).toList();
        return String.join(", ", names.subList(0, names.size() - 1)) + " or " + names.get(names.size() - 1);
    }
}
