// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Tests that each user has keys of their own, under the real logins of each runtime. */
@NullMarked
package io.idempotent.it.logins;

import org.jspecify.annotations.NullMarked;
