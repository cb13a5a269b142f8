// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.http;

import java.util.List;
import java.util.Optional;

import io.idempotent.internal.protocol.Admission;
import io.idempotent.internal.protocol.Attempt;
import io.idempotent.internal.protocol.AttemptStack;
import io.idempotent.internal.protocol.Gate.Decision;
import io.idempotent.internal.protocol.KeyRequest;
import io.idempotent.internal.protocol.Transaction;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.value.key.CanonicalValue;
import io.idempotent.internal.value.key.DigestEncoder;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;

/**
 * Lets a request call a service several times, if all calls commit together with an enclosing idempotent call. A retry
 * of the request is then replayed as a whole, so the further calls run without a key.
 *
 * <p>The first call keeps its key. That protects the service's work if the enclosing call commits but releases its own
 * key, and it keeps the child keys that a service with a single call has always sent.
 */
public record EnclosedCalls(AttemptStack stack, Admission next) implements Admission {

    /** The key under which a transaction counts the further calls with a digest. */
    private record FurtherCalls(Digest digest) {}

    @Override
    public Decision admit(KeyRequest request) {
        Call call = request.call();
        return next.admit(request.transaction()
                .filter(transaction -> isFurtherCall(call, transaction) && isEnclosed(transaction))
                .map(transaction -> request.with(withoutKey(call, count(call, transaction))))
                .orElse(request));
    }

    /** By suppressing the message, an application declares that its second call is a retry of the first. */
    private static boolean isFurtherCall(Call call, Transaction transaction) {
        return call.source().keyUse().ofRequest().isPresent()
                && call.operation().joins()
                && findAttempt(call, transaction)
                        .flatMap(Attempt::completion)
                        .flatMap(Completion::outcome)
                        .isPresent()
                && !call.operation().warnings().isSuppressed(Message.REQUEST_KEY_USED_TWICE);
    }

    private boolean isEnclosed(Transaction transaction) {
        return stack.find(enclosing -> enclosing.call().hasKey()
                        && !enclosing.call().definition().isLock()
                        && findAttempt(enclosing.call(), transaction).equals(Optional.of(enclosing)))
                .isPresent();
    }

    private static Optional<Attempt> findAttempt(Call call, Transaction transaction) {
        return transaction.get(call.digest()).map(Attempt.class::cast);
    }

    private static int count(Call call, Transaction transaction) {
        FurtherCalls key = new FurtherCalls(call.digest());
        int position = 1 + (Integer) transaction.get(key).orElse(0);
        transaction.put(key, position);
        return position;
    }

    /** The digest has the call's position, so that its child keys are its own, and are the same in a retry. */
    private static Call withoutKey(Call call, int position) {
        List<CanonicalValue> parts = List.of(
                CanonicalValue.text(call.digest().value().hex()), CanonicalValue.text("further call " + position));
        Digest digest = DigestEncoder.digest(
                call.origin().tenant(), Optional.empty(), call.operation().name(), parts);
        return new Call(call.operation().withoutRecords(), digest, call.fingerprint(), call.origin());
    }
}
