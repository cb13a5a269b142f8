// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** A company's shared library, unrelated to the packages of the scenarios. */
@NullMarked
package org.corp;

import org.jspecify.annotations.NullMarked;
