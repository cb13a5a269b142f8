// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

/** The confirmation of an order. Each insert has a new id, so a retry with the same id was not inserted again. */
public record Receipt(String id, String number) {}
