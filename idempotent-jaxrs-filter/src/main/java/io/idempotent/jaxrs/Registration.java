// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.util.stream.Stream;

import jakarta.ws.rs.core.Configuration;
import jakarta.ws.rs.core.Feature;
import jakarta.ws.rs.core.FeatureContext;

import io.idempotent.jaxrs.internal.platform.ShutdownListener;
import io.idempotent.jaxrs.internal.platform.TransactionMappers;
import io.idempotent.jaxrs.internal.problem.ProblemPages;

/**
 * Registers this module if the server does not scan for it, for example under an application that lists its classes itself.
 * Found by the service loader, which JAX-RS 3.1 asks for features. What is registered already is not registered again.
 * Resources cannot be registered this way on every server: such an application lists {@link TokenResource} itself.
 *
 * <p><b>Not for applications.</b> It is public for the service loader.
 */
public class Registration implements Feature {
    @Override
    public boolean configure(FeatureContext context) {
        Configuration known = context.getConfiguration();
        Stream.of(IdempotencyExceptionMapper.class, IdempotencyFeature.class, ProblemPages.class)
                .filter(provider -> !known.isRegistered(provider))
                .forEach(context::register);
        TransactionMappers.replace(context);
        ShutdownListener.register(context);
        return true;
    }
}
