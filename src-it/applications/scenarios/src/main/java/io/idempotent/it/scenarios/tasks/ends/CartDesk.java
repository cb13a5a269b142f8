// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks.ends;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;

/** Runs work as an idempotent method. */
@ApplicationScoped
public class CartDesk {
    @Transactional
    @Idempotent(key = "#{key}")
    public void run(String key, Runnable work) {
        work.run();
    }

    @Transactional
    @Idempotent(type = KeyType.OPTIONAL_PARAM, key = "#{key}")
    public void runWithOptionalKey(String key, Runnable work) {
        work.run();
    }

    @Idempotent(key = "#{key}", recovery = Recovery.RETRY)
    public void runWithoutTransaction(String key, Runnable work) {
        work.run();
    }

    /** Only a server with EJBs has this bean. */
    public interface OfEjb {
        void run(String key, Runnable work);
    }
}
