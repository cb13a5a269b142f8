// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;

@Tag("matrix")
@Order(4)
class OpenLibertyIT extends RedeploySuite {
    OpenLibertyIT() {
        super(new OpenLibertyServer("Open Liberty", Jdk.from(17)), Applications.wars());
    }
}
