// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

import io.idempotent.internal.declaration.CdiLookup;
import io.idempotent.internal.declaration.DeploymentContext;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.store.redis.RedissonVersion;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.ProductionSettings;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.spi.IdempotencyStore;

/**
 * Repeats the checks of an operation with the production settings if {@code idempotent.store=memory} is set, so that a
 * test warns of errors that would only appear in production. Thread-safe.
 */
public final class ProductionCheck {
    private final DeploymentContext actual;
    private final Optional<DeploymentContext> production;

    public ProductionCheck(DeploymentContext actual, CdiLookup server) {
        this.actual = actual;
        this.production = actual.settings().isInMemory() ? readProductionContext(actual, server) : Optional.empty();
    }

    /** Returns the context for checks with the production settings, or empty if those settings name no store. */
    private static Optional<DeploymentContext> readProductionContext(DeploymentContext test, CdiLookup server) {
        Settings settings = ProductionSettings.read();
        if (!settings.hasDurableStore() && !settings.redis().isConfigured()) {
            return Optional.empty();
        }
        // Assume that Redis may be there: production may set its address in the environment, or provide a client bean.
        boolean mayHaveRedis =
                RedissonVersion.isPresent() || (!settings.hasCustomStore() && server.has(IdempotencyStore.class));
        return Optional.of(
                new DeploymentContext(settings, mayHaveRedis, test.json(), test.hasHttpModule(), test.reconcilers())
                        .withoutWarnings());
    }

    /** Runs a check. If it passes, the errors that it would find in production are logged as warnings. */
    public Definition check(BiFunction<DeploymentContext, List<Problem>, Definition> check, List<Problem> problems) {
        Definition definition = check.apply(actual, problems);
        if (problems.isEmpty() && production.isPresent()) {
            List<Problem> errors = new ArrayList<>();
            var _ = check.apply(production.get(), errors);
            errors.forEach(this::warn);
        }
        return definition;
    }

    private void warn(Problem error) {
        String text = "works only with idempotent.store=memory. Production will reject it with IDEMPOTENT-";
        actual.findings()
                .warn(new Problem(
                        Message.REJECTED_IN_PRODUCTION, error.place(), text + error.id() + ": " + error.text()));
    }
}
