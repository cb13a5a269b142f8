// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import jakarta.inject.Inject;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.quarkus.grpc.GrpcService;
import io.quarkus.logging.Log;
import io.smallrye.common.annotation.Blocking;
import payments.api.Payment;
import payments.api.PaymentsGrpc;
import payments.api.Receipt;

/**
 * Translates between gRPC and {@link PaymentDesk}. It has no transaction, so it responds only after the commit.
 *
 * <p>The status is {@code UNAVAILABLE} for a rejection that a retry can overcome, such as a database outage, and for
 * any unexpected exception, because only a retry learns whether a failed commit has succeeded. Other rejections and
 * business exceptions get a final status, such as {@code INVALID_ARGUMENT} for a reused or missing key.
 *
 * <p>A Mutiny service also needs {@code @Blocking}, and returns the result or the status in its {@code Uni}.
 */
@GrpcService
public class PaymentService extends PaymentsGrpc.PaymentsImplBase {
    @Inject
    PaymentDesk desk;

    @Override
    @Blocking
    public void pay(Payment payment, StreamObserver<Receipt> response) {
        try {
            response.onNext(desk.pay(KeyInterceptor.KEY.get(), payment));
            response.onCompleted();
        } catch (RuntimeException failure) {
            Status status = statusOf(failure);
            Log.warnf(failure, "A payment ends with %s", status.getCode());
            response.onError(status.asException());
        }
    }

    private static Status statusOf(RuntimeException failure) {
        if (failure instanceof IdempotencyException rejection) {
            Refusal refusal = rejection.refusal();
            return statusOf(refusal).withDescription(refusal.id() + ": " + refusal.detail());
        }
        if (failure instanceof InvalidPaymentException) {
            return Status.INVALID_ARGUMENT.withDescription(failure.getMessage());
        }
        // A commit that reports a failure may have succeeded. A retry is safe, and gets the true outcome.
        return Status.UNAVAILABLE.withDescription("The outcome is unknown. Retry with the same key.");
    }

    private static Status statusOf(Refusal refusal) {
        if (refusal.retryAfter().isPresent()) {
            return Status.UNAVAILABLE;
        }
        return switch (refusal.status()) {
            case 400, 422 -> Status.INVALID_ARGUMENT;
            case 401 -> Status.UNAUTHENTICATED;
            case 409 -> Status.FAILED_PRECONDITION;
            default -> Status.INTERNAL;
        };
    }
}
