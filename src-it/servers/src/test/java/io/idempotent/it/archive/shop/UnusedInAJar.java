// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.shop;

/** Inherits the annotated method, and is packed into a jar of the WAR. */
public class UnusedInAJar extends Unused {}
