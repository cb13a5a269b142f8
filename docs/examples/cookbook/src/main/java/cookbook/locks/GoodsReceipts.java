// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.locks;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** Receives each delivery once, and the deliveries of one article in turn. */
@ApplicationScoped
public class GoodsReceipts {
    @Inject
    Warehouse warehouse;

    @Inject
    ArticleLock lock;

    @Transactional
    @Idempotent(name = "receive-goods", key = "#{delivery}")
    public void receive(String delivery, String article) {
        lock.run(article, () -> warehouse.send("receive " + delivery));
    }
}
