// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.locks.levels;

import java.sql.SQLException;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;

import io.idempotent.Idempotent;
import io.idempotent.WhenSucceeded;

/** Is itself a lock. The container begins its transaction before the library sees the call. */
@Stateless
public class CounterDesk {
    @Inject
    LevelResource.Counter counter;

    @Idempotent(name = "desk", key = "counter", whenSucceeded = WhenSucceeded.RUN_AGAIN)
    public int add() throws SQLException {
        return counter.add();
    }
}
