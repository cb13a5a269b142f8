// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import io.idempotent.internal.feature.lock.ApplicationPools;
import io.idempotent.internal.protocol.store.Isolation;

/** The pools of an application whose only datasource has the level READ COMMITTED. */
public final class StagedPools implements ApplicationPools {
    @Override
    public Isolation isolation() {
        return Isolation.READ_COMMITTED;
    }

    @Override
    public Isolation isolationOfTransaction() {
        return Isolation.READ_COMMITTED;
    }

    @Override
    public String describeSetting() {
        return "Set the level";
    }
}
