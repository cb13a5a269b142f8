// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.locks;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

@ApplicationScoped
public class Articles {
    @Inject
    Warehouse warehouse;

    @Inject
    ArticleLock lock;

    public void restock(String article) {
        lock.run(article, () -> warehouse.send("restock " + article));
    }

    public void recount(String article) {
        lock.run(article, () -> warehouse.send("recount " + article));
    }
}
