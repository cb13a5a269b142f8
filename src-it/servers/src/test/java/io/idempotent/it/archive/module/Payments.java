// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.module;

import java.util.UUID;

import jakarta.ejb.Stateless;

import io.idempotent.Idempotent;

/** The idempotent bean of an EJB jar. */
@Stateless
public class Payments {
    /**
     * Pays.
     *
     * @param order which one
     * @return another number each time
     */
    @Idempotent(key = "#{order}")
    public String pay(String order) {
        return order + ' ' + UUID.randomUUID();
    }
}
