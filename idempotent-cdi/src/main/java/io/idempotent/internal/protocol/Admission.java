// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import io.idempotent.internal.protocol.Gate.Decision;

/** Decides whether a call runs. A feature wraps the next admission, and may change the request or decide itself. */
public interface Admission {
    /** Returns the decision, or throws the call's rejection. */
    Decision admit(KeyRequest request);
}
