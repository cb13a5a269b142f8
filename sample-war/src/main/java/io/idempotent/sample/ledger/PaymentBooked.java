// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample.ledger;

import java.math.BigDecimal;

/**
 * The message that tells other systems of a payment.
 *
 * @param book the book that has the payment
 * @param orderNo the order that was paid
 * @param amount what was booked
 * @param currency the amount's currency
 */
public record PaymentBooked(Book book, String orderNo, BigDecimal amount, String currency) {}
