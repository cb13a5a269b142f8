// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.setup;

import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import cookbook.Ledger;
import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.spi.PrincipalResolver;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The outcomes that docs/security.md describes for separate keys. */
@IdempotentTest
class WalletsTest {
    @Inject
    Wallets wallets;

    @Inject
    Ledger ledger;

    @Inject
    Login login;

    @ApplicationScoped
    static class Login implements PrincipalResolver {
        private Optional<String> user = Optional.empty();

        void as(String name) {
            user = Optional.of(name);
        }

        @Override
        public Optional<String> principal() {
            return user;
        }
    }

    @Test
    void sameRequestId_runsOnceForEachUser() throws Exception {
        login.as("ann");
        wallets.topUp("1", 500);
        wallets.topUp("1", 500);
        assertEquals(1, ledger.rows("top-up of 500"));

        login.as("bob");
        wallets.topUp("1", 500);
        assertEquals(2, ledger.rows("top-up of 500"));
    }

    @Test
    void anonymousCaller_isRejected() throws Exception {
        IdempotencyException rejected = assertThrows(IdempotencyException.class, () -> wallets.topUp("1", 500));

        assertEquals(Refusal.ANONYMOUS, rejected.refusal());
        assertEquals(0, ledger.rows("top-up of 500"));
    }
}
