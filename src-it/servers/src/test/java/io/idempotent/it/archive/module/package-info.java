// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/** What lies in a web module of an EAR, whose lib directory has the library. */
@NullMarked
package io.idempotent.it.archive.module;

import org.jspecify.annotations.NullMarked;
