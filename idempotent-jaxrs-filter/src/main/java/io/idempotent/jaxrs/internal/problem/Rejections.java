// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.problem;

import java.util.Optional;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.core.Response;

import io.idempotent.IdempotencyException;
import io.idempotent.internal.bridge.BeanChoice;
import io.idempotent.internal.bridge.BorrowedBean;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.jaxrs.Rejection;
import io.idempotent.jaxrs.RejectionRenderer;
import org.jspecify.annotations.Nullable;

/**
 * Builds the responses to rejected requests: problem documents, which the application's {@link RejectionRenderer} can
 * change.
 */
public final class Rejections {
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    private Rejections() {}

    /**
     * Returns the response to a rejected call.
     *
     * @param base the prefix of the problem type's URL
     */
    public static Response of(IdempotencyException rejected, String base) {
        return applyRenderer(ProblemDocument.rejection(rejected), ProblemDocument.of(rejected, base));
    }

    /** Returns the 400 response to a request whose body is malformed and so cannot be compared. */
    public static Response malformed(String operation, String detail) {
        Response.Status status = Response.Status.BAD_REQUEST;
        return applyRenderer(
                new Rejection(
                        operation,
                        ProblemDocument.code(status),
                        status.getStatusCode(),
                        status.getReasonPhrase(),
                        detail,
                        Optional.empty()),
                ProblemDocument.of(status.getStatusCode(), detail));
    }

    private static Response applyRenderer(Rejection rejection, Response document) {
        Instance<RejectionRenderer> renderer = BeanChoice.of(RejectionRenderer.class);
        if (renderer.isUnsatisfied()) {
            return document;
        }
        if (renderer.isAmbiguous()) {
            return logRendererFailure(document, "there are several beans of this type; leave one", null);
        }
        try (BorrowedBean<RejectionRenderer> bean =
                new BorrowedBean<>(CDI.current().getBeanContainer(), RejectionRenderer.class, renderer)) {
            Response.ResponseBuilder builder = Response.fromResponse(document);
            bean.get().render(rejection, builder);
            Response own = builder.build();
            return own.getStatus() >= 400
                    ? own
                    : logRendererFailure(
                            document, "it set a status below 400, so the client would not retry; set 4xx or 5xx", null);
        } catch (RuntimeException failure) {
            return logRendererFailure(document, "it threw an exception; fix the cause", failure);
        }
    }

    private static Response logRendererFailure(Response document, String why, @Nullable Throwable cause) {
        LOG.log(
                System.Logger.Level.ERROR,
                Message.RENDERER_FAILED.id() + " RejectionRenderer: the problem document is sent instead, because "
                        + why,
                cause);
        return document;
    }
}
