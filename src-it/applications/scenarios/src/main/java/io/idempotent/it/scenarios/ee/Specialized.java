// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.ee;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Specializes;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** Only has to deploy. With such a pair of beans, Payara rejects each archive that an extension adds late. */
@ApplicationScoped
public class Specialized {
    /** Both beans have this operation, and only one of them is enabled. */
    @Transactional
    @Idempotent(name = "specialized", key = "#{key}")
    public String book(String key) {
        return key;
    }

    /** Takes its place. */
    @Specializes
    @ApplicationScoped
    public static class Special extends Specialized {}
}
