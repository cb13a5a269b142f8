// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** An application that takes the locks of {@code docs/tasks/locks.md} in EJBs, and updates a counter under them. */
@NullMarked
package io.idempotent.it.locks.app;

import org.jspecify.annotations.NullMarked;
