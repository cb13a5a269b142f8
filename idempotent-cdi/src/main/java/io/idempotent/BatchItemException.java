// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

/**
 * Identifies the item that made {@link IdempotentOperation#runBatch} fail. This exception is never thrown. The library
 * adds it to the {@linkplain Throwable#getSuppressed() suppressed exceptions} of the exception that the batch throws.
 */
public final class BatchItemException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int index;

    /**
     * Creates the exception.
     *
     * @param index the item's position in the list, from 0
     */
    public BatchItemException(int index) {
        super("The batch failed at the item with index " + index + ".", null, false, false);
        this.index = index;
    }

    /**
     * Returns the index of the item that failed.
     *
     * @return the item's position in the list, from 0
     */
    public int index() {
        return index;
    }
}
