// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;

/** Reports that the insert of a claim met a lock, although no call holds the key. */
public final class GapLockException extends SQLException {
    private static final long serialVersionUID = 1L;

    public GapLockException() {
        super("A transaction that met a duplicate of another key still holds a gap lock on this one, or a lock has just"
                + " ended. Retry. At READ COMMITTED this is rare");
    }
}
