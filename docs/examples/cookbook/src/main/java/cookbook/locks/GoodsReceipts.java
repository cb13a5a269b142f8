// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.locks;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/**
 * Receives each delivery once, and the deliveries of one article in turn.
 *
 * <p>A retry is replayed without taking the lock. Another delivery of that article waits, and other articles run at
 * once. If the lock's {@code waitLimit} passes, this call fails with {@code OperationInProgressException}, and its key
 * is released for a retry.
 *
 * <p>This method can also be a resource method with {@code type = KeyType.HEADER}, whose client then gets 409
 * {@code in-progress}.
 */
@ApplicationScoped
public class GoodsReceipts {
    @Inject
    Warehouse warehouse;

    @Inject
    ArticleLock lock;

    @Transactional
    @Idempotent(name = "receive-goods", key = "#{delivery}", payload = "#{article}")
    public void receive(String delivery, String article) {
        lock.run(article, () -> warehouse.send("receive " + delivery));
    }
}
