// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.server.Payara;
import io.idempotent.it.server.PayaraMicroServer;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class PayaraMicro6IT extends ServerSuite {
    PayaraMicro6IT() {
        super(new PayaraMicroServer("Payara Micro 6", Payara.V6), Applications.wars());
    }
}
