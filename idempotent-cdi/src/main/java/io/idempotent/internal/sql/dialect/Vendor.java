// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql.dialect;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import io.idempotent.internal.sql.Dialect.Fault;
import io.idempotent.internal.sql.TextEncoding;

/**
 * What {@link PortableDialect} needs to know about one database. No vendor has a statement or an algorithm of the protocol to itself.
 *
 * @param folder of its DDL script
 * @param oldest its name, and the oldest supported version
 * @param isTested whether the project's tests have run on the real server
 * @param syntax the expressions that no standard covers
 * @param errors what its errors mean; the first match counts, and all others are {@link Fault#OTHER}
 * @param lockWait what limits the wait for a lock
 * @param encoding which strings the tables of its script store
 * @param notUnicode a query that returns a row if the database has a smaller character set, so that only ASCII is safe
 * @param stringType the JDBC type with which its driver sends any character
 * @param tableOwner a query for the schema of a table, by its name and the current schema, if that name can be a synonym
 * @param unsafeSettings what fails startup
 */
record Vendor(
        String folder,
        OldestVersion oldest,
        boolean isTested,
        Syntax syntax,
        List<Code> errors,
        LockWait lockWait,
        TextEncoding encoding,
        Optional<String> notUnicode,
        int stringType,
        Optional<String> tableOwner,
        List<Setting> unsafeSettings) {

    /**
     * Parts of statements.
     *
     * @param clock the present time, as a timestamp in UTC or as milliseconds since 1970
     * @param oneRow the FROM clause of a query without a table
     * @param bigint the type of 64-bit integers
     * @param outcomeKind binary data that ends with the second byte of {@code r.result}
     * @param lacksOutcomeKind whether that byte differs from a parameter; always true if the database cannot compare it
     * @param withoutLocks ends a query that must not wait for writers and may see uncommitted rows; empty if queries never wait
     * @param transactionId identifies the present transaction
     */
    record Syntax(
            String clock,
            String oneRow,
            String bigint,
            String outcomeKind,
            String lacksOutcomeKind,
            String withoutLocks,
            Optional<String> transactionId) {

        /** For a database whose readers see old versions of rows, and that can compare a part of a result. */
        Syntax(String clock, String oneRow, String bigint, String outcomeKind) {
            this(clock, oneRow, bigint, outcomeKind, outcomeKind + " <> :outcome_kind", "", Optional.empty());
        }

        Syntax withTransactionId(String id) {
            return new Syntax(clock, oneRow, bigint, outcomeKind, lacksOutcomeKind, withoutLocks, Optional.of(id));
        }
    }

    /** The meaning of some errors. */
    record Code(Fault fault, Predicate<SQLException> matches) {
        static Code numbers(Fault fault, Integer... numbers) {
            return new Code(fault, error -> List.of(numbers).contains(error.getErrorCode()));
        }

        static Code states(Fault fault, String... states) {
            return new Code(fault, error -> List.of(states).contains(String.valueOf(error.getSQLState())));
        }

        Code withMessage(String regex) {
            Predicate<String> message = Pattern.compile(regex).asPredicate();
            return new Code(fault, matches.and(error -> message.test(String.valueOf(error.getMessage()))));
        }
    }

    /**
     * A setting under which the protocol is not safe.
     *
     * @param query returns a row if the setting is in force
     * @param problem a sentence with the remedy
     */
    record Setting(String query, String problem) {}
}
