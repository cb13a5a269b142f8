// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.dialect;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.internal.store.sql.admin.AdminStatement;
import io.idempotent.internal.store.sql.innodb.MySqlClaim;
import io.idempotent.internal.store.sql.standard.StandardDialect;
import io.idempotent.internal.store.sql.statement.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An attempt that has lost its key must not change the next attempt's row. {@code StatementConditionsTest} shows that
 * on real databases. This test reads the statements, so it also covers new ones, and databases that are not running.
 */
@ParameterizedClass
@ValueSource(strings = {"H2", "PostgreSQL", "MariaDB", "MySQL", "Oracle"})
class OwnerConditionsTest {
    private static final String COMPARES_OWNERS =
            "(?s)\\b(WHERE|AND) (\\w\\.)?owner (= |IN \\()(:|[{\\w}]+\\.)\\w*owner";

    /**
     * The purge deletes rows that nobody holds. Startup and MySQL's claim change rows that they have just inserted, and
     * an empty write matches no row. A note is written after a decision has compared the owner and locked the row.
     */
    private static final List<Sql> WITHOUT_OWNER = Stream.concat(
                    Stream.of(
                            AdminStatement.PURGE,
                            AdminStatement.REMOVE,
                            AdminStatement.WRITE_NOTE,
                            MySqlClaim.SET_DIGEST,
                            MySqlClaim.DELETE),
                    StandardDialect.EMPTY_WRITES.stream())
            .toList();

    @Parameter
    String product;

    private Stream<String> statementsWith(String regex) {
        Dialect dialect = Dialects.of(product);
        Stream<String> statements = dialect.statements().stream()
                .filter(statement -> !WITHOUT_OWNER.contains(statement))
                // A released row has no holder, and ReleasedKeyTest shows that this statement takes no other.
                .filter(statement -> !dialect.takeOverReleased().equals(Optional.of(statement)))
                .flatMap(statement -> Stream.of(dialect.template(statement), dialect.templateInCallers(statement)));
        return Stream.concat(statements, dialect.placeholders(SqlFixture.LONG_TIMEOUTS).values().stream())
                .filter(Pattern.compile(regex).asPredicate());
    }

    /** An update that assigns a column to itself only waits for a lock. */
    @Test
    void everyChangeOfARecord_comparesItsOwner() {
        assertThat(
                        statementsWith(
                                "(UPDATE|DELETE FROM) \\{reservation}(?! SET asked = asked WHERE)|DO UPDATE|UPDATE \\{lease} SET owner"))
                .isNotEmpty()
                .allSatisfy(text -> assertThat(text).containsPattern(COMPARES_OWNERS));
    }

    /** The purge, which selects only the ids of leases, also removes those of earlier owners. */
    @Test
    void everyReadOfALeaseOrOfAnAttemptsOwnRow_comparesItsOwner() {
        assertThat(
                        statementsWith(
                                "(?s)\\bSELECT (?!l\\.reservation_id FROM).*l\\.lease_until|^SELECT (result|lease_until) |^SELECT state .*\\{this_row}"))
                .isNotEmpty()
                .allSatisfy(text -> assertThat(text).containsPattern(COMPARES_OWNERS));
    }
}
