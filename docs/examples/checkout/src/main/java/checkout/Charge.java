// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

/** A charge as the provider reports it. The provider chooses the id, and returns the order and round that we sent. */
public record Charge(String id, String order, int round, long cents, Status status) {}
