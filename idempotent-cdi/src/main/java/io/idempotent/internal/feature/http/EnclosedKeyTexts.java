// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.http;

import io.idempotent.internal.protocol.Admission;
import io.idempotent.internal.protocol.AttemptStack;
import io.idempotent.internal.protocol.Gate.Decision;
import io.idempotent.internal.protocol.KeyRequest;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.store.KeyText;

/**
 * Stores only a hash of a key that has the request's header key as a part, if the header key has encrypted the record of
 * an enclosing call. A reader of the store could otherwise decrypt that record. A reconciler still gets its key's text.
 */
public record EnclosedKeyTexts(AttemptStack stack, Admission next) implements Admission {
    @Override
    public Decision admit(KeyRequest request) {
        Call call = request.call();
        return next.admit(revealsSecret(call) ? request.with(withHashedText(call)) : request);
    }

    private boolean revealsSecret(Call call) {
        return call.source().keyUse().ofRequest().isPresent()
                && !call.operation().reconciles()
                && KeyText.of(textOf(call)).isPresent()
                && stack.find(enclosing -> KeyText.isHashed(textOf(enclosing.call())))
                        .isPresent();
    }

    private static String textOf(Call call) {
        return call.key().origin().key();
    }

    private static Call withHashedText(Call call) {
        Call.Key hashed = RecordEncryption.withHashedText(call.key());
        return new Call(call.operation(), hashed, call.payload(), call.timing(), call.source());
    }
}
