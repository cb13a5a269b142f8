// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse.app;

import java.time.Duration;
import java.util.List;

/**
 * Describes the work of one try of a request.
 *
 * @param key is the same in all tries of a deduplicated request
 * @param receipt is new in each try. The journal and the response both have it
 * @param work the time between the read and the write, in which a second holder would overlap
 * @param fails whether the work throws after its writes
 */
public record Slip(String key, List<String> articles, String receipt, boolean usesJpa, Duration work, boolean fails) {
    String article() {
        return articles.get(0);
    }

    Slip withReceipt(String other) {
        return new Slip(key, articles, other, usesJpa, work, fails);
    }
}
