// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** The JUnit extension that runs an application's beans without a server. */
@NullMarked
package io.idempotent.junit;

import org.jspecify.annotations.NullMarked;
