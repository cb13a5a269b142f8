// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Reads the reports of Surefire and Failsafe. */
@NullMarked
package io.idempotent.testing.reports;

import org.jspecify.annotations.NullMarked;
