// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.idempotent.TransactionBoundary;
import io.idempotent.internal.declaration.DefinitionReader;
import io.idempotent.internal.protocol.operation.AsyncCommit;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.protocol.operation.TransactionRules;
import io.idempotent.internal.server.ejb.ApplicationExceptions;
import io.idempotent.internal.store.sql.admin.KnownOperations;
import io.idempotent.internal.support.settings.EncryptionKeys;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.internal.value.key.KeyLayout;
import io.idempotent.internal.value.outcome.OutcomeCipher;
import io.idempotent.internal.value.outcome.OutcomeFormat;
import io.idempotent.spi.IdempotencyStore;

/** Operations for tests that drive the protocol themselves. */
public final class TestOperations {
    /** The rules of an operation without transaction annotations. */
    static final TransactionRules DEFAULT_RULES = new TransactionRules(
            TransactionRules.Start.BETWEEN_INTERCEPTORS,
            List.of(),
            List.of(Committing.class),
            ApplicationExceptions.ANNOTATED);

    /** What a node without operations knows. */
    public static final KnownOperations NONE = new KnownOperations(Map.of(), _ -> KeyLayout.PLAIN);

    private static final Settings DEFAULTS = SettingsReader.read(setting -> Optional.empty());

    /** The one exception that the default rules list in {@code dontRollbackOn}. */
    public static final class Committing extends Exception {
        public Committing() {
            super("with a secret");
        }
    }

    private TestOperations() {}

    /**
     * Creates an operation.
     *
     * @param name the operation's name
     * @param members the other attributes of {@code @Idempotent}, by their names
     */
    public static Operation of(
            String name,
            IdempotencyStore store,
            OutcomeFormat outcomes,
            TransactionBoundary transaction,
            Map<String, Object> members) {
        Map<String, Object> said = new HashMap<>(members);
        said.put("name", name);
        Definition definition = DefinitionReader.ofProgram("a test", said, DEFAULTS, new ArrayList<>());
        return plain(definition, store, outcomes, transaction, false, new AsyncCommit(false));
    }

    /** Creates an operation with the default transaction rules and without encryption. */
    public static Operation plain(
            Definition definition,
            IdempotencyStore store,
            OutcomeFormat outcomes,
            TransactionBoundary transaction,
            boolean isAsync,
            AsyncCommit asyncCommit) {
        return new Operation(
                definition,
                store,
                outcomes,
                new OutcomeCipher(EncryptionKeys.NONE, new Warnings(definition.name(), List.of())),
                transaction,
                isAsync,
                asyncCommit,
                DEFAULT_RULES,
                new Warnings(definition.name(), List.of()));
    }
}
