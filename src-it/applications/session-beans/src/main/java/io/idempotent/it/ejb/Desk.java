// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.interceptor.Interceptors;

import io.idempotent.Idempotent;

/** The idempotent methods. */
@Stateless
public class Desk {
    @Idempotent(
            name = "place",
            key = "#{order}",
            payload = {})
    public void place(String order, Step step) throws Exception {
        step.run(order);
    }

    @Idempotent(
            name = "place-alone",
            key = "#{order}",
            payload = {})
    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void placeAlone(String order, Step step) throws Exception {
        step.run(order);
    }

    @Idempotent(name = "place-audited", key = "#{order}")
    @Interceptors(Audit.class)
    public void placeAudited(String order) {
        // The interceptor has the effect.
    }
}
