// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** The callers and calls that are EJBs. */
@NullMarked
package io.idempotent.it.scenarios.callers.ejb;

import org.jspecify.annotations.NullMarked;
