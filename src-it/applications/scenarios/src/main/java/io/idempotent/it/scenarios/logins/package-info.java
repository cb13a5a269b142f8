// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** The application of {@code LoginsIT}. It has no {@code PrincipalResolver}, so its users come from real logins. */
@NullMarked
package io.idempotent.it.scenarios.logins;

import org.jspecify.annotations.NullMarked;
