// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls;

import java.util.concurrent.Callable;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

/** Ordinary code that has begun a transaction before it calls idempotent methods. */
@ApplicationScoped
public class OuterTransaction {
    @Transactional(rollbackOn = Exception.class)
    public <T> T within(Callable<T> work) throws Exception {
        return work.call();
    }
}
