// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Providers in a package that is unrelated to the resources and to their flag. */
@NullMarked
package net.gateway;

import org.jspecify.annotations.NullMarked;
