// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import org.junit.jupiter.api.Tag;

@Tag("nightly")
class NewestQuarkus3IT extends NewestQuarkusSuite {
    NewestQuarkus3IT() {
        super(3);
    }
}
