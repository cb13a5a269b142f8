// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.locks;

import java.util.List;
import java.util.UUID;

import io.idempotent.it.locks.app.Caller;
import io.idempotent.it.server.Http;

/**
 * A request that adds one to the total of each article.
 *
 * @param delivery the key by which {@code GoodsReceipts} deduplicates
 */
record StockCall(Http node, Caller caller, String delivery, List<String> articles) {
    /** Returns a call with a new delivery, whose name begins with its article. */
    static StockCall of(Http node, Caller caller, String... articles) {
        return new StockCall(node, caller, articles[0] + "_" + UUID.randomUUID(), List.of(articles));
    }

    String path() {
        return "stock/" + caller + "/" + delivery + "?article=" + String.join("&article=", articles);
    }
}
