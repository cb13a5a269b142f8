// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks.ends.ejb;

import jakarta.ejb.Stateless;

import io.idempotent.Idempotent;
import io.idempotent.it.scenarios.tasks.ends.CartDesk;

@Stateless
public class DeskEjb implements CartDesk.OfEjb {
    @Override
    @Idempotent(key = "#{key}")
    public void run(String key, Runnable work) {
        work.run();
    }
}
