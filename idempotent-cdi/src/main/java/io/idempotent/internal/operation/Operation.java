// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operation;

import java.util.List;

import io.idempotent.Recovery;
import io.idempotent.TransactionBoundary;
import io.idempotent.internal.key.KeyTemplate;
import io.idempotent.internal.result.OutcomeCipher;
import io.idempotent.internal.result.OutcomeFormat;
import io.idempotent.internal.settings.EncryptionKeys;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.internal.store.LayeredStore;
import io.idempotent.internal.store.NoRecords;
import io.idempotent.spi.AnswerFormat;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.ServedRequest;

/**
 * One idempotent operation, resolved once.
 *
 * @param definition what the program says of it
 * @param store where its records live
 * @param outcomes how its outcomes are written and read
 * @param cipher encrypts them for the store
 * @param transaction in which transaction its method runs, or starts if it is asynchronous
 * @param keys how its key is read from the arguments of its method; {@link KeyTemplate#none()} if each call names its key
 * @param isAsync whether its method returns before its result is there
 * @param asyncCommit whether its reservations wait for the disk
 * @param rules when its transaction begins, and what rolls it back
 * @param warnings logs what goes wrong in its calls
 */
public record Operation(
        Definition definition,
        IdempotencyStore store,
        OutcomeFormat outcomes,
        OutcomeCipher cipher,
        TransactionBoundary transaction,
        KeyTemplate keys,
        boolean isAsync,
        AsyncCommit asyncCommit,
        TransactionRules rules,
        Warnings warnings) {

    /** Creates one with the default rules, and without encryption. */
    public Operation(
            Definition definition,
            IdempotencyStore store,
            OutcomeFormat outcomes,
            TransactionBoundary transaction,
            KeyTemplate keys,
            boolean isAsync,
            AsyncCommit asyncCommit) {
        this(
                definition,
                store,
                outcomes,
                new OutcomeCipher(EncryptionKeys.NONE, new Warnings(definition.name(), List.of())),
                transaction,
                keys,
                isAsync,
                asyncCommit,
                TransactionRules.standard(),
                new Warnings(definition.name(), List.of()));
    }

    /** Its stable name. */
    public String name() {
        return definition.name();
    }

    /** The same for one request, whose response is stored instead of the method's result. */
    public Operation withResponseFormat(AnswerFormat responses) {
        return with(outcomes.withResponses(responses, definition.replayStatuses()));
    }

    /** The same for one request, whose response the attempt does not wait for. */
    public Operation serving(ServedRequest request) {
        return with(outcomes.serving(request));
    }

    private Operation with(OutcomeFormat format) {
        return new Operation(
                definition, store, format, cipher, transaction, keys, isAsync, asyncCommit, rules, warnings);
    }

    /**
     * The same for the items of a batch, which join the batch's transaction. They leave a cache out: the database decides
     * anyway, and each key would cost two more round trips.
     */
    Operation inBatch() {
        IdempotencyStore authoritative = LayeredStore.innermost(store);
        return new Operation(
                definition,
                authoritative,
                outcomes,
                cipher,
                TransactionBoundary.REQUIRED,
                keys,
                isAsync,
                asyncCommit,
                rules,
                warnings);
    }

    /** The same for a call without a key. */
    public Operation withoutRecords() {
        return new Operation(
                definition,
                new NoRecords(store),
                outcomes,
                cipher,
                transaction,
                keys,
                isAsync,
                new AsyncCommit(false),
                rules,
                warnings);
    }

    /** Whether its method runs, to its end, in the transaction that its caller is in. */
    public boolean joins() {
        return !isAsync && (transaction == TransactionBoundary.REQUIRED || transaction == TransactionBoundary.CALLERS);
    }

    /** Whether its records are written in the method's transaction. */
    public boolean recordsInTransaction() {
        return store.completesInTransaction();
    }

    /** Whether only a reconciler can tell what became of an attempt that did not succeed. */
    public boolean reconciles() {
        return definition.recovery() == Recovery.RECONCILE;
    }
}
