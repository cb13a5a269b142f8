// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.PayaraMicroServer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
class PayaraMicroIT extends ServerSuite {
    private static final Deployment WRONG = JakartaData.BY_THE_SERVER.annotatedRepository();
    private static final Deployment RIGHT = JakartaData.BY_THE_SERVER.annotatedCaller();

    PayaraMicroIT() {
        super(new PayaraMicroServer("Payara Micro"), Applications.wars().and(WRONG, RIGHT));
    }

    @Test
    @Order(9)
    @DisplayName("Jakarta Data")
    void repository() {
        JakartaData.assertBooksOnce(new Http(server().address(RIGHT)));
        assertThat(server().log()).contains(JakartaData.REJECTION);
        assertThat(new Http(server().address(WRONG)).call("bookings/A").statusCode())
                .isEqualTo(404);
    }
}
