// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** A shop that charges cards and refunds them. Start reading at {@link checkout.Checkout}. */
@NullMarked
package checkout;

import org.jspecify.annotations.NullMarked;
