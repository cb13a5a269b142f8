// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

import io.idempotent.internal.deployment.DeploymentContext;
import io.idempotent.internal.operation.Definition;
import io.idempotent.internal.redis.RedissonVersion;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.Settings;
import io.idempotent.internal.settings.SettingsReader;
import io.idempotent.spi.IdempotencyStore;

/** Repeats the checks of an operation for the stores that {@code idempotent.store=memory} replaces. Thread-safe. */
final class ProductionCheck {
    private final DeploymentContext actual;
    private final Optional<DeploymentContext> production;

    ProductionCheck(DeploymentContext actual, CdiLookup server) {
        this.actual = actual;
        this.production = actual.settings().isInMemory() ? production(actual, server) : Optional.empty();
    }

    /** The result is empty if the settings name no other store. */
    private static Optional<DeploymentContext> production(DeploymentContext test, CdiLookup server) {
        Settings settings = SettingsReader.readForProduction();
        if (settings.datasource().isEmpty() && !settings.redis().isConfigured()) {
            return Optional.empty();
        }
        // Redis may get its address from the environment, or its client from the application.
        boolean mayHaveRedis = RedissonVersion.isPresent() || server.has(IdempotencyStore.class);
        return Optional.of(
                new DeploymentContext(settings, mayHaveRedis, test.json(), test.hasHttpModule(), test.reconcilers())
                        .withoutWarnings());
    }

    /** Runs a check. If it passes, the errors that it would find in production are logged as warnings. */
    Definition check(BiFunction<DeploymentContext, List<Problem>, Definition> check, List<Problem> problems) {
        Definition definition = check.apply(actual, problems);
        if (problems.isEmpty() && production.isPresent()) {
            List<Problem> errors = new ArrayList<>();
            Definition unused = check.apply(production.get(), errors);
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
