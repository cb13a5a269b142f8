// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.RuntimeType;
import jakarta.ws.rs.core.Configuration;
import jakarta.ws.rs.core.FeatureContext;

import io.idempotent.internal.support.settings.Message;
import io.idempotent.jaxrs.internal.config.OptionalClasses;
import io.idempotent.jaxrs.internal.log.Warnings;

/**
 * Registers {@link FailedTransactionMapper} if Jersey has the mapper that it replaces. Other JAX-RS runtimes never load
 * {@link FailedTransactionMapper}.
 */
@Workaround(product = "Payara, GlassFish", versions = "6.2025, 7.2026, 7.0", test = "ServerGuaranteeIT#payara")
public final class TransactionMappers {
    private static final String MAPPER =
            "org.glassfish.jersey.ext.cdi1x.transaction.internal.TransactionalExceptionMapper";
    private static final String REPLACED = "io.idempotent.jaxrs.transaction-mapper-replaced";

    private TransactionMappers() {}

    /**
     * Registers {@link FailedTransactionMapper} so that Jersey prefers it to Jersey's own exception mapper, but still
     * prefers an application's mapper to both. Jersey first compares the priorities with which the mappers were
     * registered, so this method uses {@code Priorities.USER}, as Jersey's mapper does. Jersey then breaks the tie by
     * the mappers' {@code @Priority} annotations, and puts its own mapper last.
     */
    public static void replace(FeatureContext context) {
        if (needsMapper(context)) {
            context.register(FailedTransactionMapper.class, Priorities.USER).property(REPLACED, true);
        }
    }

    /**
     * Fails the deployment with IDEMPOTENT-601 if Jersey's mapper has not been replaced, because the application has
     * turned off the service loader. A resource method's configuration inherits the application's properties, but does
     * not list its providers.
     */
    public static void checkReplaced(FeatureContext method) {
        if (needsMapper(method)) {
            Warnings.reject(
                    Message.MAPPER_NOT_REPLACED.id(),
                    "io.idempotent.jaxrs.Registration",
                    "is not registered, so a failed commit can get the response of an earlier request, even a success."
                            + " Let JAX-RS load features as services, or add this class to your Application");
        }
    }

    private static boolean needsMapper(FeatureContext context) {
        Configuration known = context.getConfiguration();
        return Jersey.owns(context)
                && known.getRuntimeType() == RuntimeType.SERVER
                && isPresent(context)
                && !known.hasProperty(REPLACED);
    }

    /**
     * Returns whether Jersey's mapper class exists. Two class loaders are asked: under OSGi only the application sees
     * the class, and with isolated class loading only Jersey does.
     */
    private static boolean isPresent(FeatureContext context) {
        return OptionalClasses.find(MAPPER, TransactionMappers.class).isPresent()
                || OptionalClasses.find(MAPPER, context.getClass()).isPresent();
    }
}
