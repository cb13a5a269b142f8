// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import cookbook.Ledger;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.WhenInProgress;

/** A request calls this service once for each of its lines, and passes its Idempotency-Key header to each call. */
@ApplicationScoped
public class OrderLines {
    @Inject
    Ledger ledger;

    @Transactional
    @Idempotent(
            name = "add-line",
            type = KeyType.OPTIONAL_PARAM,
            key = {"#{key}", "#{position}"},
            payload = "#{article}",
            includePrincipal = true,
            whenInProgress = WhenInProgress.WAIT)
    public void add(String key, int position, String article) {
        ledger.add(article);
    }
}
