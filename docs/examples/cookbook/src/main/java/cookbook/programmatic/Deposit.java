// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.programmatic;

/** Money that has arrived. The id is the bank's id of the transfer. */
public record Deposit(String bank, String id, long cents) {}
