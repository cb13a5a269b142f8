// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.platform;

import java.io.IOException;
import java.util.Optional;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class PayaraEnlistmentTest {
    /** Stands in for the server's transaction manager while an EJB runs. */
    public static final class ManagerBelowEjb {
        private boolean enlists;

        public void preInvokeTx(boolean onlyForServlets) {
            enlists |= !onlyForServlets;
        }

        public void postInvokeTx(boolean suspends, boolean onlyForServlets) {
            enlists &= onlyForServlets;
        }
    }

    @Test
    void ejb_enlistsItsConnections_untilTheWorkEnds() throws Exception {
        ManagerBelowEjb manager = new ManagerBelowEjb();
        PayaraEnlistment enlistment = new PayaraEnlistment(Optional.of(manager));
        IOException failure = new IOException();

        assertThat(enlistment.around(() -> manager.enlists)).isEqualTo(true);
        assertThat(manager.enlists).isFalse();
        assertThatThrownBy(() -> enlistment.around(() -> {
                    throw failure;
                }))
                .isSameAs(failure);
        assertThat(manager.enlists).isFalse();
    }
}
