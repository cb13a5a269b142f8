// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Has an application without settings, and the ways in which it can declare its datasource. */
package io.idempotent.it.datasources.declared;
