// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Exception mappers of the application. They apply to a whole WAR, so only some WARs have them. */
@NullMarked
package io.idempotent.it.scenarios.callers.mappers;

import org.jspecify.annotations.NullMarked;
