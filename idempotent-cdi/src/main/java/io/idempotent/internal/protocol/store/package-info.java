// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Says what stores offer beyond the SPI, and what they hold in a record besides an outcome.
 *
 * <p>{@code DatabaseStore} has all that only the SQL store can do, and a {@code JobStore} helps with late runs of a
 * job. A {@code LayeredStore} stands in front of another store, and {@code LayeredStore.innermost} finds the store that
 * has the authoritative records. A store in the application's database provides a {@code TransactionGuard}, which
 * detects that the database has ended a transaction on its own. {@code ProvisionalClaim}, {@code ChildKeyUse} and
 * {@code KeyText} are formats of values in a record. {@code NoRecords} is the store of a call without a key. A
 * {@code RecordMatcher} compares both fingerprints of a record that is only read.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.protocol.store;

import org.jspecify.annotations.NullMarked;
