// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.keys;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** An idempotent method whose keys belong to callers. */
@ApplicationScoped
public class PerUserService {
    @Transactional
    @Idempotent(
            name = "own",
            key = "#{order}",
            includePrincipal = true,
            payload = {})
    public String own(String order, String result) {
        return result;
    }
}
