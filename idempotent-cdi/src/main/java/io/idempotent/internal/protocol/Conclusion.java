// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import io.idempotent.internal.protocol.Gate.Decision;
import io.idempotent.spi.Acquisition;

/** Decides on a call by the store's last reply, however the call has got that reply. */
public interface Conclusion {
    Decision conclude(KeyRequest request, Acquisition reply);
}
