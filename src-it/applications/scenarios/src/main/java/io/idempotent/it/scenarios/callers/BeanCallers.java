// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** The callers that are CDI beans. */
@ApplicationScoped
public class BeanCallers {
    @Inject
    Callers callers;

    @Transactional(rollbackOn = Exception.class)
    public void transactional() throws Exception {
        callers.work();
    }

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "callers-idempotent", key = "#{event}")
    public String idempotent(String event) throws Exception {
        callers.work();
        return "booked";
    }
}
