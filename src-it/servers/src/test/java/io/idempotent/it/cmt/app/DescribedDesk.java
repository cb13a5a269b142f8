// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.cmt.app;

import jakarta.ejb.Stateless;

import io.idempotent.Idempotent;
import io.idempotent.Recovery;

/** By its annotations each method has a transaction. The deployment descriptor takes it away. */
@Stateless
public class DescribedDesk {
    @Idempotent(name = "described", key = "#{key}")
    public String book(String key) {
        return "booked";
    }

    @Idempotent(name = "described-retry", key = "#{key}", recovery = Recovery.RETRY)
    public String bookWithRecovery(String key) {
        return "booked";
    }
}
