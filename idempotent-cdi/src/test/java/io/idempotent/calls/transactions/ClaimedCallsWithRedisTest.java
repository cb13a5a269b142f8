// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import io.idempotent.testing.OnDatabases;
import org.junit.jupiter.api.Tag;

/** Claims behave the same with Redis in front of the database. */
@OnDatabases
@Tag(ClaimedCallsTest.WITH_REDIS)
class ClaimedCallsWithRedisTest extends ClaimedCallsTest {}
