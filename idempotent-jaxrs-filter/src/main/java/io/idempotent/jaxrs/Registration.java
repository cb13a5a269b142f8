// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.util.stream.Stream;

import jakarta.ws.rs.core.Configuration;
import jakarta.ws.rs.core.Feature;
import jakarta.ws.rs.core.FeatureContext;

import io.idempotent.jaxrs.internal.platform.ApplicationProviders;
import io.idempotent.jaxrs.internal.platform.ShutdownListener;
import io.idempotent.jaxrs.internal.platform.TransactionMappers;
import io.idempotent.jaxrs.internal.problem.ProblemPages;

/**
 * Registers this module's providers if the server does not scan for them, for example because the application lists its
 * classes itself. JAX-RS 3.1 finds this feature through the service loader. A provider that is already registered is
 * not registered again. Not every server lets a feature register resources, so such an application must list
 * {@link TokenResource} itself.
 *
 * <p><b>Not for applications.</b> It is public for the service loader.
 */
public class Registration implements Feature {
    /** Creates the feature. Only the service loader calls this constructor. */
    public Registration() {}

    @Override
    public boolean configure(FeatureContext context) {
        Configuration known = context.getConfiguration();
        Stream.of(IdempotencyExceptionMapper.class, IdempotencyFeature.class, ProblemPages.class)
                .filter(provider -> !known.isRegistered(provider))
                .forEach(context::register);
        ApplicationProviders.remember(context);
        TransactionMappers.replace(context);
        ShutdownListener.register(context);
        return true;
    }
}
