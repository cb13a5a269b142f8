// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

/**
 * Names the item that failed {@link IdempotentOperation#runBatch}. It is never thrown: find it among the
 * {@linkplain Throwable#getSuppressed() suppressed exceptions} of the one that is.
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
     * Which item failed.
     *
     * @return its position in the list, from 0
     */
    public int index() {
        return index;
    }
}
