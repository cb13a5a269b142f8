// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.locks;

import java.util.List;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.idempotent.WhenSucceeded;

/**
 * Uploads a catalog for hours under a lock, and stops if it loses that lock.
 *
 * <p>Suppose that this node freezes for three minutes, and another node takes the lock over. This node then wakes up,
 * and would go on uploading old pages. {@code isOwner()} ends the loop, and the caller gets the exception. If the node
 * freezes just after that check, the warehouse rejects the page for its outdated fencing token.
 */
@ApplicationScoped
public class CatalogUpload {
    @Inject
    Warehouse warehouse;

    @Inject
    IdempotencyContext context;

    @Idempotent(
            name = "upload-catalog",
            key = "catalog",
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            recovery = Recovery.RETRY,
            lease = "2m",
            maximumHold = "6h")
    public void upload(List<String> pages) {
        long fencingToken = context.fence().orElseThrow();
        for (String page : pages) {
            if (!context.isOwner()) {
                throw new IllegalStateException("The upload has lost its lock");
            }
            warehouse.send(page, fencingToken);
        }
    }
}
