// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.programmatic;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.Recovery;

@ApplicationScoped
public class PriceExport {
    @Inject
    PriceFeed feed;

    @Inject
    IdempotencyContext context;

    @Transactional(TxType.NOT_SUPPORTED)
    @Idempotent(name = "export-price-pages", key = "#{catalog}", recovery = Recovery.RETRY)
    public void export(String catalog, Iterable<String> pages) {
        long fencingToken = context.fence().orElseThrow();
        for (String page : pages) {
            if (!context.isOwner()) {
                throw new IllegalStateException("The export has lost its key");
            }
            feed.publish(catalog, page, fencingToken);
        }
    }
}
