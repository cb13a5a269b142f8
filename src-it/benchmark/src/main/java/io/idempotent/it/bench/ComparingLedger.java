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

/** The same work as {@link CompleteInbox}, with the library. */
@ApplicationScoped
public class ComparingLedger {
    @Inject
    Ledger ledger;

    @Inject
    Idempotency idempotency;

    private IdempotentOperation<Void> messages;

    @PostConstruct
    void define() {
        messages = idempotency.operation("reading").build();
    }

    @Idempotent(name = "alert", key = "#{key}", payload = "#{payload}", durability = Durability.CLAIMED)
    @Transactional(rollbackOn = Exception.class)
    public void claimed(String key, String payload) throws SQLException {
        ledger.book();
    }

    @Idempotent(name = "notice", key = "#{key}", payload = "#{payload}", durability = Durability.DURABLE)
    @Transactional(rollbackOn = Exception.class)
    public void joined(String key, String payload) throws SQLException {
        ledger.book();
    }

    @Idempotent(name = "deposit", key = "#{key}", payload = "#{payload}", durability = Durability.CLAIMED)
    @Transactional(rollbackOn = Exception.class)
    public Shop.Receipt claimedWithResult(String key, String payload) throws SQLException {
        return ledger.book();
    }

    @Idempotent(name = "offer", key = "#{key}", payload = "#{payload}", durability = Durability.DURABLE)
    @Transactional(rollbackOn = Exception.class)
    public Shop.Receipt reservedWithResult(String key, String payload) throws SQLException {
        return ledger.book();
    }

    public void batch(List<String> keys, String payload) throws Exception {
        messages.runBatch(keys, key -> messages.key(key).payload(payload), key -> ledger.book());
    }
}
