// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import org.junit.jupiter.api.Tag;

@Tag("slow")
class NewestQuarkus4IT extends NewestQuarkusSuite {
    NewestQuarkus4IT() {
        super(4);
    }
}
