// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.shop;

import io.idempotent.Idempotent;

/** Annotated, but no bean. */
public class Unused {

    @Idempotent(key = "#{order}")
    public String pay(String order) {
        return order;
    }
}
