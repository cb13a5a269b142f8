// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.util.Objects;

import jakarta.annotation.Priority;
import jakarta.transaction.TransactionalException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Providers;

import org.jspecify.annotations.Nullable;

/**
 * Replaces Jersey's {@code TransactionalExceptionMapper}, which can send one request's error response to another
 * request. After a failed commit, Jersey's mapper responds with the last {@code WebApplicationException} that a
 * transactional bean has thrown. Jersey holds that exception in a request-scoped bean with package-private accessors.
 * Payara defines the bean's client proxy in another class loader, so the proxy cannot override those accessors. The
 * exception is then stored in the proxy, which all requests share.
 *
 * <p>This mapper stores no exception, because a {@code WebApplicationException} reaches Jersey unchanged, unless the
 * transaction fails to end. An application's own mapper of {@code TransactionalException} takes precedence; see
 * {@link TransactionMappers#replace}.
 */
@Workaround(product = "Payara, GlassFish", versions = "6.2025, 7.2026, 7.0", test = "ServerGuaranteeIT#payara")
@Priority(Integer.MAX_VALUE / 2)
public final class FailedTransactionMapper implements ExceptionMapper<TransactionalException> {
    @Context
    private volatile @Nullable Providers providers;

    /**
     * Delegates to the application's mapper for {@code RuntimeException} or a superclass. If there is no such mapper,
     * or it returns no error status, this method rethrows the exception, which Jersey logs and turns into a 500.
     */
    @Override
    public Response toResponse(TransactionalException failure) {
        ExceptionMapper<RuntimeException> general =
                Objects.requireNonNull(providers).getExceptionMapper(RuntimeException.class);
        Response mapped = general == null ? null : general.toResponse(failure);
        if (mapped == null || mapped.getStatus() < Response.Status.BAD_REQUEST.getStatusCode()) {
            throw failure;
        }
        return mapped;
    }
}
