// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

/** An order as a client sends it. */
public record Order(String number, int quantity) {}
