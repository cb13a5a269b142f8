// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.locks;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.idempotent.it.locks.app.Caller;
import io.idempotent.it.server.Http;

import static io.idempotent.it.locks.app.StockResource.RETURNED;
import static org.assertj.core.api.Assertions.assertThat;

/** Has joined callers and callers in their own transactions compete for one lock during a rolling upgrade. */
public final class LockUpgrade {
    private static final List<Caller> CALLERS = List.of(Caller.JOINED, Caller.OWN_TRANSACTION);

    private final LockTraffic traffic;
    private final String article;

    public LockUpgrade(LockTraffic traffic) throws SQLException {
        this.traffic = traffic;
        this.article = traffic.newArticle();
    }

    /** Checks that both nodes get the lock, but never together. */
    public void shareBetween(Http old, Http current) throws SQLException {
        for (Caller caller : CALLERS) {
            for (Http node : List.of(old, current, old)) {
                traffic.run(StockCall.of(node, caller, article));
            }
        }
        takeTurnsOn(old, current);
        // The current nodes must then go on from a row that the old node has written.
        traffic.run(StockCall.of(old, Caller.JOINED, article));
        traffic.assertNoOverlapAndNoLostUpdate();
    }

    /** Checks that every caller runs while both nodes compete. */
    public void takeTurnsOn(Http first, Http second) throws SQLException {
        List<String> responses = compete(first, second);
        traffic.assertNoOverlapAndNoLostUpdate();
        assertThat(responses).containsOnly(RETURNED);
    }

    /** Each kind of caller holds the lock once on each node, while all kinds wait on both nodes. */
    private List<String> compete(Http one, Http other) {
        List<String> responses = new ArrayList<>();
        for (StockCall holder : newCalls(other, one)) {
            responses.addAll(traffic.queueBehind(holder, newCalls(one, other)));
        }
        responses.addAll(traffic.rush(newCalls(one, other)));
        return responses;
    }

    private List<StockCall> newCalls(Http... nodes) {
        List<StockCall> calls = new ArrayList<>();
        for (Http node : nodes) {
            calls.add(StockCall.of(node, Caller.JOINED, article));
            calls.add(StockCall.of(node, Caller.OWN_TRANSACTION, article));
        }
        return calls;
    }
}
