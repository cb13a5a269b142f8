// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** The application of the rolling upgrade. It runs on the jars of the last release and on the current ones. */
@NullMarked
package io.idempotent.it.crash.node.upgrade;

import org.jspecify.annotations.NullMarked;
