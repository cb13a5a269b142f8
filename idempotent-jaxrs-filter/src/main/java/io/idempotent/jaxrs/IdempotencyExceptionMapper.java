// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.util.Optional;
import java.util.OptionalInt;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.IdempotencyException;
import io.idempotent.InDoubtException;
import io.idempotent.internal.cdi.HttpBridge;
import io.idempotent.jaxrs.internal.problem.ProblemDocument;
import io.idempotent.jaxrs.internal.problem.Rejections;
import org.jspecify.annotations.Nullable;

/**
 * Maps rejected calls to problem documents, which a {@link RejectionRenderer} bean can change. An application's own
 * mapper for the same exception takes precedence.
 */
@Provider
@Dependent // Each JAX-RS application of a WAR needs its own instance, because it injects its own @Context.
@Priority(Priorities.USER + 1000)
public class IdempotencyExceptionMapper implements ExceptionMapper<IdempotencyException> {
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    @Context
    private volatile @Nullable UriInfo address;

    /** Creates the mapper. Only the server calls this constructor. */
    public IdempotencyExceptionMapper() {}

    @Override
    public Response toResponse(IdempotencyException exception) {
        if (exception.refusal().status() == Response.Status.INTERNAL_SERVER_ERROR.getStatusCode()) {
            LOG.log(System.Logger.Level.ERROR, cause(exception));
        }
        if (exception.refusal().retryAfter().isPresent()) {
            preventStoring();
        }
        return acknowledgeIfInDoubt(exception).orElseGet(() -> Rejections.of(exception, problemBase()));
    }

    /** Keeps this response from being replayed, because a replay would tell the client to retry for ever. */
    private static void preventStoring() {
        try {
            CDI.current().select(CurrentRequest.class).get().asksForRetry();
        } catch (ContextNotActiveException elsewhere) {
            // An asynchronous method has failed on another thread. Its attempt has seen the exception itself.
        }
    }

    /**
     * Returns the log message for a rejection with status 500, whose details the client does not get. If serializing
     * the result failed, the exception's cause is safe to log: it names only the type of the serializer's exception,
     * and quotes nothing of the result.
     */
    private static String cause(IdempotencyException exception) {
        Throwable cause = exception.getCause();
        return exception.getMessage() + (cause == null ? "" : " (" + cause.getMessage() + ")");
    }

    /**
     * Returns the prefix of the problem type URLs. Unless it is configured, it is only a path, because an application
     * behind a proxy does not know its public host name.
     */
    private String problemBase() {
        return CDI.current()
                .select(HttpBridge.class)
                .get()
                .settings()
                .problemBase()
                .orElseGet(() -> {
                    UriInfo present = address;
                    return (present == null ? "/" : present.getBaseUri().getRawPath()) + ProblemDocument.PATH;
                });
    }

    /**
     * Returns the response for a call in doubt (nobody knows whether it took effect), if the operation is configured to
     * acknowledge such calls with a status. The response has no body, which a client could mistake for the real result.
     * Returns empty if another operation, called by this request's idempotent method, threw the exception: the request
     * has then failed, and must not be acknowledged.
     */
    private static Optional<Response> acknowledgeIfInDoubt(IdempotencyException exception) {
        if (!(exception instanceof InDoubtException inDoubt)) {
            return Optional.empty();
        }
        OptionalInt status = inDoubt.acknowledgedStatus();
        if (status.isEmpty() || isInsideOfAnAttempt()) {
            return Optional.empty();
        }
        return Optional.of(Response.status(status.getAsInt()).build());
    }

    /**
     * Returns whether the current request has begun an attempt to run its idempotent method. A thread without the
     * request scope cannot find that out. The result is then true, so that a failed request never gets an acknowledging
     * status by mistake.
     */
    private static boolean isInsideOfAnAttempt() {
        try {
            return CDI.current().select(CurrentRequest.class).get().isBegun();
        } catch (ContextNotActiveException elsewhere) {
            return true;
        }
    }
}
