// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.portable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.dialect.Dialects;
import io.idempotent.internal.store.sql.schema.Schema;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** The errors are constructed: those of Oracle, SQL Server and Db2 have not been seen from a server. */
class VendorsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Oracle               | 23000 |     1 | unique constraint violated              | DUPLICATE
            Oracle               | 23000 |  1400 | cannot insert NULL                      | OTHER
            Oracle               | 61000 |    54 | resource busy                           | LOCKED
            Oracle               | 72000 |  1013 | user requested cancel                   | LOCKED
            Oracle               | 42000 |  2049 | distributed transaction waiting for lock | LOCKED
            Oracle               | 61000 | 30006 | WAIT timeout expired                    | LOCKED
            Oracle               | 72000 |  1591 | lock held by in-doubt transaction       | OTHER
            Oracle               | 61000 |    60 | deadlock detected                       | TRANSIENT
            Oracle               | 72000 |  8177 | cannot serialize access                 | TRANSIENT
            Microsoft SQL Server | 23000 |  2627 | violation of UNIQUE KEY constraint      | DUPLICATE
            Microsoft SQL Server | 23000 |  2601 | duplicate key row with unique index     | DUPLICATE
            Microsoft SQL Server | 23000 |   515 | cannot insert NULL                      | OTHER
            Microsoft SQL Server | S0001 |  1222 | lock request time out period exceeded   | LOCKED
            Microsoft SQL Server | 40001 |  1205 | deadlock victim                         | TRANSIENT
            Microsoft SQL Server | HY008 |     0 | the query has timed out                 | OTHER
            DB2/LINUXX8664       | 23505 |  -803 | SQLERRMC=2;APP.IDEMPOTENCY_RESERVATION  | DUPLICATE
            DB2/LINUXX8664       | 40001 |  -911 | SQLERRMC=68, DRIVER=4.33.31             | ROLLED_BACK
            DB2/NT64             | 40001 |  -911 | Reason code "68".                       | ROLLED_BACK
            DB2/LINUXX8664       | 40001 |  -911 | SQLERRMC=2, DRIVER=4.68.68              | TRANSIENT
            DB2/LINUXX8664       | 40001 |  -911 |                                         | TRANSIENT
            DB2/LINUXX8664       | 57033 |  -913 | SQLERRMC=68                             | LOCKED
            DB2/LINUXX8664       | 57033 |  -913 | SQLERRMC=2                              | TRANSIENT
            DB2/LINUXX8664       | 57014 |  -952 | processing was cancelled                | OTHER
            Apache Derby         | 23505 | 30000 | duplicate key value                     | DUPLICATE
            Apache Derby         | 23502 | 30000 | cannot accept a NULL value              | OTHER
            Apache Derby         | 40XL1 | 30000 | lock could not be obtained              | ROLLED_BACK
            Apache Derby         | 40XL2 | 30000 | the same, with the lock table           | ROLLED_BACK
            Apache Derby         | 40001 | 30000 | deadlock                                | TRANSIENT
            Apache Derby         |       |     0 | of a pool                               | OTHER
            HSQL Database Engine | 23505 |  -104 | unique constraint or index violation    | DUPLICATE
            HSQL Database Engine | 40502 | -4872 | statement execution aborted             | LOCKED
            HSQL Database Engine | 40001 | -4861 | serialization failure                   | TRANSIENT
            """)
    void error_isClassified(String product, String state, int code, String message, Fault fault) {
        assertThat(Dialects.of(product).fault(new SQLException(message, state, code)))
                .isEqualTo(fault);
    }

    /** No test runs these two scripts. Derby's is run, and validated against what the statements need. */
    @ParameterizedTest
    @ValueSource(strings = {"sqlserver", "db2"})
    void script_hasTheColumnsOfDerbys(String folder) throws IOException {
        assertThat(columns(folder))
                .isEqualTo(columns("derby"))
                .contains("fingerprint_by_name 16", "digest 32 NOT NULL");
    }

    /** Returns the name, length and nullability of each column in the script. */
    private static List<String> columns(String folder) throws IOException {
        try (InputStream script = Schema.class.getResourceAsStream("/io/idempotent/sql/" + folder + "/schema.sql")) {
            return Pattern.compile("(?m)^  ([a-z_]+) +\\w+(?:\\((\\d+)\\))?.*")
                    .matcher(new String(script.readAllBytes(), StandardCharsets.UTF_8))
                    .results()
                    .map(column -> column.group(1) + " " + column.group(2)
                            + (column.group().contains("NOT NULL") ? " NOT NULL" : ""))
                    .toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DB2", "DB2 UDB for AS/400", "Firebird 3.0", "Adaptive Server Enterprise"})
    void otherProduct_isRejected(String product) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Dialects.of(product))
                .withMessageContaining("is not supported");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Oracle", "Microsoft SQL Server", "DB2/AIX64"})
    void serverThatTheTestsLack_isSaidToBeUntested(String product) {
        assertThat(Dialects.of(product).untested().orElseThrow()).contains("not yet run on the real server");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Apache Derby", "HSQL Database Engine", "PostgreSQL"})
    void serverThatTheTestsHave_isNot(String product) {
        assertThat(Dialects.of(product).untested()).isEmpty();
    }
}
