// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.batch;

import java.util.Optional;

import io.idempotent.internal.protocol.operation.Call;

/** A {@code KeyedCall} of the library, which a batch can run as one of its items. */
public interface BatchItem {
    boolean belongsTo(String operation);

    /** Returns the tenant of the thread that has named the key. */
    Optional<String> namedAs();

    Call asBatchItem();
}
