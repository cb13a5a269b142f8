// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * A generated test of exact replay, which runs in the tests of the HTTP module and in real servers. {@code Hirings} returns an
 * employee whose salary one of the {@code Hiders} may hide. {@code HiddenFieldCases} varies who hides it and why, who sends the
 * duplicate, and when.
 */
@NullMarked
package io.idempotent.it.hidden;

import org.jspecify.annotations.NullMarked;
