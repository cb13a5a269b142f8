// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Transition;
import io.idempotent.testing.OnDatabases;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests how a one-time token becomes usable again after its failed outcome has been committed. */
@OnDatabases
public class RevocationTest extends AbstractSqlTest {

    /**
     * A revocation can be retried, and the retry can arrive after a corrected request with that token has succeeded.
     */
    private Acquisition afterASecondRevocation(SqlStore revoking) {
        Hold refused = acquired(anyDigest());
        store.completeApart(refused, keep("failed"));
        assertThat(revoking.revoke(refused)).isEqualTo(Transition.APPLIED);
        assertThat(revoking.revoke(refused)).isEqualTo(Transition.APPLIED);
        store.completeApart(acquired(refused.digest()), keep("done"));

        revoking.revoke(refused);
        return ask(refused.digest());
    }

    @Test
    void revocation_releasesItsOwnRecord_andNoOther() {
        assertThat(afterASecondRevocation(store)).isInstanceOf(Acquisition.Succeeded.class);
    }
}
