// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse;

import java.time.Duration;
import java.util.List;

import io.idempotent.it.warehouse.app.Kind;

/** The tries with which one client has sent one request, in their order. */
record Delivery(List<Try> tries) {
    Kind kind() {
        return last().request().kind();
    }

    Try last() {
        return tries.get(tries.size() - 1);
    }

    /** Returns how long the client has waited, with its retries and their pauses. */
    Duration length() {
        return Duration.ofNanos(last().endedAt() - tries.get(0).sentAt());
    }
}
