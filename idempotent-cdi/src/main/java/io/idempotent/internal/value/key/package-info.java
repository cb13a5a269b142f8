// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Turns a call's arguments into the digest that identifies its record, and the fingerprints of its payload.
 *
 * <p>At deployment, {@code KeyCompiler} compiles a method's expressions into a {@code KeyTemplate} of
 * {@code PropertyPath}s. {@code SupportedTypes} checks the declared types, {@code ForgottenBraces} checks the plain
 * text, and {@code Advice} words the remedy for an error.
 *
 * <p>At each call, {@code CallKeyReader} reads the arguments, and {@code CanonicalForms} and
 * {@code PayloadForms} convert them into {@code Form}s. {@code DigestEncoder} streams those forms into
 * their hashes. {@code CollisionWarnings} warns if different calls could count as duplicates.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.value.key;

import org.jspecify.annotations.NullMarked;
