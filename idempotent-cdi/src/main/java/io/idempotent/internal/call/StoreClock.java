// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

/** A store whose clock can run ahead of this process's, because tests advance it. */
public interface StoreClock {

    /** Nanoseconds since an arbitrary origin. */
    long now();
}
