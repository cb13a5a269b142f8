// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

import jakarta.transaction.Status;

import io.idempotent.internal.protocol.store.ProvisionalClaim;
import io.idempotent.internal.store.sql.DatabaseFeatures.Feature;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Hold;

/**
 * Lets a {@code void} call in an XA branch write its record with the insert alone.
 *
 * <p>In a local transaction, some databases commit before DDL, and continue in a new transaction after a deadlock.
 * So a claim inserts a placeholder ({@link ProvisionalClaim}), replaces it when the method has returned, and reads it
 * again before the commit. If their XA branches reject DDL and cannot commit after a deadlock
 * ({@link TransactionDialect#isInXaBranch}), a claim in such a branch needs none of that.
 *
 * <p>One datasource can give both kinds of transaction, for example if it routes to several pools. Each claim is
 * therefore checked on the connection that inserts it.
 */
final class XaClaims {
    private XaClaims() {}

    /**
     * Checks the connection for claims that presume a success only because startup has found XA. Returns them marked
     * as being in a branch, or else with the placeholder that a local transaction needs.
     *
     * @param claims claims that all presume the same outcome
     */
    static List<Claim> checked(SqlDatabase database, Session session, List<Claim> claims) throws SQLException {
        if (!database.has(Feature.XA_BRANCHES) || claims.stream().noneMatch(XaClaims::presumesSuccess)) {
            return claims;
        }
        return database.dialect().isInXaBranch(session.connection())
                ? claims.stream().map(Claim::inXaBranch).toList()
                : claims.stream().map(XaClaims::withPlaceholder).toList();
    }

    private static boolean presumesSuccess(Claim claim) {
        return claim.presumed()
                .outcome()
                .filter(outcome -> ProvisionalClaim.timeOf(outcome).isEmpty())
                .isPresent();
    }

    private static Claim withPlaceholder(Claim claim) {
        return claim.presuming(Completion.keep(
                ProvisionalClaim.at(Clock.systemUTC().instant()),
                claim.presumed().retention(),
                Optional.empty()));
    }

    /** Returns the attempt's row if the calling thread's transaction inserted it in an XA branch, and is active. */
    static Optional<ClaimedRow> rowOf(SqlDatabase database, Hold hold) {
        return database.has(Feature.XA_BRANCHES)
                        && database.registry().getTransactionStatus() == Status.STATUS_ACTIVE
                        && database.registry().getResource(hold.owner()) instanceof ClaimedRow row
                        && row.isInXaBranch()
                ? Optional.of(row)
                : Optional.empty();
    }
}
