// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

/** A refund as the provider reports it. Its number is unique only within its charge. */
public record Refund(String charge, String number, String order, long cents, Status status) {}
