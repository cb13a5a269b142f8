// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import jakarta.ejb.Remote;

/** The remote view of the order desk. */
@Remote
public interface RemoteOrders {
    /** Returns the order's number. Every retry must pass the same {@code requestId}. */
    long place(String requestId, String article, int quantity) throws OutOfStockException;
}
