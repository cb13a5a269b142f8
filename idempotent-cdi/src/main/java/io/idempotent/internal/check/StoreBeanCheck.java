// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.idempotent.internal.declaration.CdiLookup;
import io.idempotent.internal.protocol.store.CustomStore;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.internal.tx.ServerTransactions;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.TenantDatabases;

/** Checks that the application's store bean and the setting {@code idempotent.store} agree. */
public final class StoreBeanCheck {
    private static final String PLACE = "idempotent.store=custom";

    private StoreBeanCheck() {}

    /** Returns the store of {@code idempotent.store=custom}, and adds the reasons why it cannot keep the guarantee. */
    public static Optional<CustomStore> customStore(CdiLookup server, Settings settings, List<Problem> problems) {
        problems.addAll(checkEnvironment(server, settings));
        if (!server.hasOne(IdempotencyStore.class)) {
            String text = server.has(IdempotencyStore.class)
                    ? "there are several beans of type IdempotencyStore; give exactly one the qualifier @Default"
                    : "there is no bean of type io.idempotent.spi.IdempotencyStore; make your store an"
                            + " @ApplicationScoped bean, or replace this setting with idempotent.datasource if your"
                            + " methods write to that datasource";
            problems.add(new Problem(Message.NO_STORE_BEAN, PLACE, text));
            return Optional.empty();
        }
        CustomStore store;
        try {
            store = new CustomStore(server.bean(IdempotencyStore.class).orElseThrow());
        } catch (RuntimeException failure) {
            problems.add(reportCreationFailure(failure));
            return Optional.empty();
        }
        try {
            problems.addAll(checkCompletesInTransaction(store));
        } catch (RuntimeException reportedAfterStartup) {
            // That first call creates a normal-scoped bean, whose @Resource fields Payara cannot inject yet.
        }
        return Optional.of(store);
    }

    /** Checks the store bean again once the application has started. It must now be possible to create it. */
    public static List<Problem> afterStartup(CustomStore store) {
        try {
            return checkCompletesInTransaction(store);
        } catch (RuntimeException failure) {
            return List.of(reportCreationFailure(failure));
        }
    }

    private static Problem reportCreationFailure(RuntimeException failure) {
        Problem problem = new Problem(
                Message.NO_STORE_BEAN,
                PLACE,
                "the store bean cannot be created (" + failure + "); make it @ApplicationScoped, and let it connect"
                        + " at its first use if the application must start while the store is down");
        Warnings.log(problem, failure);
        return problem;
    }

    private static List<Problem> checkCompletesInTransaction(CustomStore store) {
        if (store.completesInTransaction()) {
            return List.of();
        }
        return List.of(new Problem(
                Message.CUSTOM_STORE_WITHOUT_TRANSACTIONS,
                PLACE,
                "the store bean's completesInTransaction() is false, so a call could commit without its record and"
                        + " run again; let the store write in the method's transaction, as TransactionContract"
                        + " checks, or remove this setting to use it as a volatile store if a retry after a"
                        + " crash may repeat a call"));
    }

    private static List<Problem> checkEnvironment(CdiLookup server, Settings settings) {
        List<Problem> problems = new ArrayList<>();
        if (!ServerTransactions.exist(server)) {
            problems.add(
                    new Problem(
                            Message.CUSTOM_STORE_WITHOUT_TRANSACTIONS,
                            PLACE,
                            "this server has no Jakarta Transactions, which durable operations need; use a server that has them"));
        }
        if (settings.datasource().isPresent()) {
            problems.add(new Problem(
                    Message.DATASOURCE_BESIDE_CUSTOM_STORE,
                    PLACE,
                    "idempotent.datasource is set, too, but records must be in the one database that your methods write"
                            + " to; remove idempotent.datasource, or remove this setting if they write there"
                            + Problem.HIDES_RECORDS));
        }
        if (server.has(TenantDatabases.class)) {
            problems.add(
                    new Problem(
                            Message.DATASOURCE_BESIDE_CUSTOM_STORE,
                            PLACE,
                            "TenantDatabases routes only SQL datasources, so all tenants' records would be in the store bean;"
                                    + " remove TenantDatabases, but keep the TenantResolver, which keeps the tenants' keys apart"));
        }
        return problems;
    }
}
