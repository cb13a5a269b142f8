// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Session beans that run under {@code @IdempotentTest} and inside servers. {@code Programs} combines them. */
package io.idempotent.it.ejb;
