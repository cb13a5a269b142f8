// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Declares how a store lists and settles the attempts whose outcome is unknown.
 */
@NullMarked
package io.idempotent.internal.store.doubt;

import org.jspecify.annotations.NullMarked;
