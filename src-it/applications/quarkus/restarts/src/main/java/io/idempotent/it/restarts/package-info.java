// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Has an application whose persistence unit drops its tables at each start. */
package io.idempotent.it.restarts;
