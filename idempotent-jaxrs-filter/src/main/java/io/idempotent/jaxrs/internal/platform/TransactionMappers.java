// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.RuntimeType;
import jakarta.ws.rs.core.Configuration;
import jakarta.ws.rs.core.FeatureContext;

import io.idempotent.jaxrs.internal.log.Warnings;

/** Registers {@link FailedTransactionMapper} if Jersey has the mapper that it replaces. Other runtimes never load it. */
@Workaround(product = "Payara, GlassFish", versions = "6.2025, 7.2026, 7.0", test = "ServerGuaranteeIT#payara6")
public final class TransactionMappers {
    private static final String MAPPER =
            "org.glassfish.jersey.ext.cdi1x.transaction.internal.TransactionalExceptionMapper";

    private TransactionMappers() {}

    /**
     * Jersey compares the priorities with which mappers are registered, and its own has {@code USER}. Among equal ones it takes the
     * first, in the order of their {@code @Priority} annotations, and its own last. So the application's mapper comes first, and ours second.
     */
    public static void replace(FeatureContext context) {
        if (needsMapper(context, context.getConfiguration())) {
            context.register(FailedTransactionMapper.class, Priorities.USER);
        }
    }

    /** Logs IDEMPOTENT-601 if the application has turned off the service loader, so that nothing has replaced the mapper. */
    public static void checkReplaced(FeatureContext context, Configuration application) {
        if (needsMapper(context, application)) {
            Warnings.log(
                    "IDEMPOTENT-601",
                    "io.idempotent.jaxrs.Registration",
                    "is not registered, so a failed commit can get the response of an earlier request, even a success."
                            + " Let JAX-RS load features as services, or add this class to your Application",
                    null);
        }
    }

    private static boolean needsMapper(FeatureContext context, Configuration application) {
        return Jersey.owns(context)
                && application.getRuntimeType() == RuntimeType.SERVER
                && isPresent(context)
                && !application.isRegistered(FailedTransactionMapper.class);
    }

    /** Under OSGi only the application sees the mapper. With isolated class loading, only Jersey does. */
    private static boolean isPresent(FeatureContext context) {
        return Reflection.type(MAPPER, TransactionMappers.class).isPresent()
                || Reflection.type(MAPPER, context.getClass()).isPresent();
    }
}
