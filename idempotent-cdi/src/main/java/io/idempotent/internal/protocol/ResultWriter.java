// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import org.jspecify.annotations.Nullable;

/** Writes a result in the method's transaction. A feature wraps the next writer, and may write later or again. */
public interface ResultWriter {
    void write(Attempt attempt, Transaction transaction, @Nullable Object result);
}
