// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import java.time.Instant;
import java.util.function.UnaryOperator;

import io.idempotent.IdempotencyRecord;

/**
 * A record with the facts that only the console shows. They are not components of {@link IdempotencyRecord}, because
 * another component would break the record patterns of released programs.
 *
 * @param began when the last attempt reserved its key
 * @param hasFailed whether the key is released because that attempt failed, and not after a success or by a decision
 */
public record RecordDetails(IdempotencyRecord record, Instant began, boolean hasFailed) {

    public RecordDetails mapRecord(UnaryOperator<IdempotencyRecord> change) {
        return new RecordDetails(change.apply(record), began, hasFailed);
    }
}
