// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse;

import java.util.List;

import io.idempotent.it.warehouse.app.Kind;

/** What a client wants. Each article names both a row of the stock and the lock that protects that row. */
record Request(Kind kind, String key, List<String> articles, boolean usesJpa, int workMillis) {
    /** Returns the request of a try. Without deduplication, each try can have an effect, and so has its own key. */
    Request forTry(int number) {
        return kind.isDeduplicated() ? this : new Request(kind, key + "." + number, articles, usesJpa, workMillis);
    }

    String path() {
        return "warehouse/%s?key=%s&jpa=%s&millis=%d&article=%s"
                .formatted(kind, key, usesJpa, workMillis, String.join("&article=", articles));
    }
}
