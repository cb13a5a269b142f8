// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.sql.SQLException;
import java.util.List;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Durability;
import io.idempotent.Idempotency;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;

/** The same work as {@link Inbox}, with the library. */
@ApplicationScoped
public class IdempotentLedger {
    @Inject
    Ledger ledger;

    @Inject
    Idempotency idempotency;

    private IdempotentOperation<Void> messages;

    @PostConstruct
    void define() {
        messages = idempotency.operation("message").build();
    }

    @Idempotent(name = "event", key = "#{key}", durability = Durability.CLAIMED)
    @Transactional(rollbackOn = Exception.class)
    public void claimed(String key) throws SQLException {
        ledger.book();
    }

    @Idempotent(name = "order", key = "#{key}", durability = Durability.DURABLE)
    @Transactional(rollbackOn = Exception.class)
    public Shop.Receipt reservedWithResult(String key) throws SQLException {
        return ledger.book();
    }

    /** The same, but an operation of its own, in which {@link AsyncCommitPart} reads a fencing token. */
    @Idempotent(name = "trade", key = "#{key}", durability = Durability.DURABLE)
    @Transactional(rollbackOn = Exception.class)
    public Shop.Receipt reservedAfter(String key, Runnable first) throws SQLException {
        first.run();
        return ledger.book();
    }

    public void batch(List<String> keys) throws Exception {
        messages.runBatch(keys, key -> messages.key(key), key -> ledger.book());
    }
}
