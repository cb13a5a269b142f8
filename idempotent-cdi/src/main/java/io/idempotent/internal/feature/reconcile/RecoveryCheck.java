// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.reconcile;

import io.idempotent.Durability;
import io.idempotent.Recovery;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.DeploymentContext;
import io.idempotent.internal.declaration.ProblemReport;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;

/** Checks that an operation with {@code recovery = RECONCILE} has what reconciliation needs. */
public final class RecoveryCheck {
    private RecoveryCheck() {}

    /**
     * Checks {@code recovery = RECONCILE} and {@code acknowledgeInDoubt}. Reconciliation needs a {@code Reconciler}
     * bean, which finds out whether an attempt with an unknown outcome took effect.
     */
    public static void check(Definition definition, DeploymentContext context, ProblemReport check) {
        boolean reconciles = definition.recovery() == Recovery.RECONCILE;
        if (reconciles) {
            checkReconciler(definition, context, check);
        }
        definition.acknowledgeInDoubt().ifPresent(status -> {
            check.rejectIf(
                    status < 200 || status > 299,
                    Message.INVALID_ACKNOWLEDGE_STATUS,
                    "'acknowledgeInDoubt' is " + status + ", but must be a status from 200 to 299");
        });
    }

    private static void checkReconciler(Definition definition, DeploymentContext context, ProblemReport check) {
        if (context.settings().hasCustomStore()) {
            check.rejectIf(
                    true,
                    Message.RECONCILE_WITH_CUSTOM_STORE,
                    "recovery = RECONCILE needs the library's SQL store, because a custom store cannot list calls in"
                            + " doubt; set recovery = RETRY if the remote system deduplicates by a child key, or"
                            + " replace idempotent.store=custom with idempotent.datasource if your methods write to"
                            + " that datasource"
                            + Problem.HIDES_RECORDS);
            return;
        }
        check.rejectIf(
                context.knowsStore() && definition.durability() == Durability.VOLATILE,
                Message.RECONCILE_WITHOUT_DATABASE,
                "recovery = RECONCILE needs a database, since neither Redis nor a store bean retains calls in doubt;"
                        + " set idempotent.datasource and remove 'durability', or choose another recovery if a retry"
                        + " may repeat the method's effect");
        int beans = context.reconcilers().applyAsInt(definition.name());
        String bean = "a bean of type io.idempotent.spi.Reconciler with @Reconciles(\"" + definition.name() + "\")";
        check.rejectIf(beans == 0, Message.NO_RECONCILER, "recovery = RECONCILE needs " + bean + ", but there is none");
        check.rejectIf(
                beans > 1,
                Message.AMBIGUOUS_RECONCILER,
                "recovery = RECONCILE needs " + bean + ", but there are several; remove all but one"
                        + ", or give each @Reconciles with the name of its own operation");
    }

    /**
     * Rejects {@code recovery = RECONCILE} on a method that always joins an existing transaction. Reconciliation needs
     * a record of each call whose outcome is unknown, even after a rollback. In a joined transaction, that record would
     * be rolled back too.
     */
    public static void checkJoining(BeanMethod method, Definition definition, ProblemReport check) {
        boolean alwaysJoins = !method.isAsync() && !definition.isForRequests() && method.alwaysJoins();
        check.rejectIf(
                alwaysJoins && definition.recovery() == Recovery.RECONCILE,
                Message.RECONCILE_IN_JOINED_TRANSACTION,
                "recovery = RECONCILE must survive a rollback, but the method always joins a transaction that has begun"
                        + " before; give it REQUIRES_NEW, or let it call an @Idempotent method of another bean that"
                        + " has it. With REQUIRES_NEW, its writes commit even if the caller rolls back");
    }
}
