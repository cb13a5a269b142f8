// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

/** The state of a charge or refund at the provider. Only {@code PENDING} can change. */
public enum Status {
    /** The money may still move. This includes a failure that the provider can turn into a success. */
    PENDING,
    /** The money has moved. */
    PAID,
    /** The money has not moved, and never will. */
    DECLINED
}
