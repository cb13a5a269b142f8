// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.portable;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.standard.OldestVersion;
import io.idempotent.internal.store.sql.statement.TextEncoding;

/**
 * Describes one database product for {@link PortableDialect}. A vendor supplies only expressions, error codes and
 * settings; all vendors share the same statements and algorithms.
 *
 * @param folder the resource folder of the schema script
 * @param oldest the product's name and its oldest supported version
 * @param isTested whether the project's tests have run on the real server
 * @param syntax the expressions that no standard covers
 * @param errors the meanings of error codes; the first match counts, and an error without a match is
 *     {@link Fault#OTHER}
 * @param lockWait the mechanism that limits the wait for a lock
 * @param encoding the encoding for the tables that the schema script creates
 * @param notUnicode a query that returns a row if the database has a smaller character set, so that only ASCII is safe
 * @param stringType the JDBC type with which the driver can send any character
 * @param driver what the JDBC driver cannot do
 * @param tableLookup how startup finds the schema and the indexes of a table
 * @param unsafeSettings the database settings that fail startup
 */
public record Vendor(
        String folder,
        OldestVersion oldest,
        boolean isTested,
        Syntax syntax,
        List<Code> errors,
        LockWait lockWait,
        TextEncoding encoding,
        Optional<String> notUnicode,
        int stringType,
        Driver driver,
        TableLookup tableLookup,
        List<Setting> unsafeSettings) {

    /**
     * The SQL fragments that differ between vendors.
     *
     * @param clock an expression for the current time, as a timestamp in UTC or as milliseconds since 1970
     * @param oneRow the FROM clause of a query without a table
     * @param bigint the type of 64-bit integers
     * @param outcomeKind an expression for binary data that ends with the second byte of {@code r.result}
     * @param lacksOutcomeKind a condition that this byte differs from <code>:outcome_kind</code>; always true if the
     *     database cannot compare the byte
     * @param hasKind a condition that this byte equals the parameter that replaces <code>%s</code>; always true if the database cannot
     *     compare the byte
     * @param lengthFunction the function that returns the length of binary data in bytes
     * @param withoutLocks the suffix for a query that must not wait for writers and may see uncommitted rows; empty if
     *     queries never wait
     * @param transactionId an expression that identifies the current transaction, if the database has one
     */
    public record Syntax(
            String clock,
            String oneRow,
            String bigint,
            String outcomeKind,
            String lacksOutcomeKind,
            String hasKind,
            String lengthFunction,
            String withoutLocks,
            Optional<String> transactionId) {

        /**
         * Creates the syntax for a database whose queries never wait for writers, and whose SQL can
         * compare the byte of a stored result that says which kind of outcome it is.
         */
        public Syntax(String clock, String oneRow, String bigint, String outcomeKind) {
            this(
                    clock,
                    oneRow,
                    bigint,
                    outcomeKind,
                    outcomeKind + " <> :outcome_kind",
                    outcomeKind + " = %s",
                    "OCTET_LENGTH",
                    "",
                    Optional.empty());
        }

        Syntax withTransactionId(String id) {
            return new Syntax(
                    clock,
                    oneRow,
                    bigint,
                    outcomeKind,
                    lacksOutcomeKind,
                    hasKind,
                    lengthFunction,
                    withoutLocks,
                    Optional.of(id));
        }

        Syntax withLengthFunction(String name) {
            return new Syntax(
                    clock, oneRow, bigint, outcomeKind, lacksOutcomeKind, hasKind, name, withoutLocks, transactionId);
        }
    }

    /**
     * The limits of a JDBC driver.
     *
     * @param hasNetworkTimeout whether the driver supports network timeouts. It is not asked, because GlassFish logs a
     *     stack trace for each call that a driver does not support
     * @param serverUrls matches the JDBC URLs of a network server, if only the embedded database is supported
     */
    public record Driver(boolean hasNetworkTimeout, Optional<Pattern> serverUrls) {
        public static final Driver STANDARD = new Driver(true, Optional.empty());
    }

    /** Maps the database errors that match a predicate to a {@link Fault}. */
    public record Code(Fault fault, Predicate<SQLException> matches) {
        public static Code numbers(Fault fault, Integer... numbers) {
            return new Code(fault, error -> List.of(numbers).contains(error.getErrorCode()));
        }

        public static Code states(Fault fault, String... states) {
            return new Code(fault, error -> List.of(states).contains(String.valueOf(error.getSQLState())));
        }

        Code withMessage(String regex) {
            Predicate<String> message = Pattern.compile(regex).asPredicate();
            return new Code(fault, matches.and(error -> message.test(String.valueOf(error.getMessage()))));
        }
    }

    /**
     * A database setting that makes idempotent calls unsafe.
     *
     * @param query returns a row if the setting is in force
     * @param problem a sentence that describes the problem and its remedy
     */
    record Setting(String query, String problem) {}
}
