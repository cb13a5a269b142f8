// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Turns the outcome of a call into the bytes that a store holds, and back.
 *
 * <p>Each operation has an {@link OutcomeFormat}. It serializes a result, an exception ({@link RejectionFormat}) or an
 * HTTP response, and adds a header with the {@link OutcomeKind}. {@link OutcomeCipher} may then encrypt these bytes. A
 * {@link OutcomeWithResponse} holds an outcome together with the response that was sent for it.
 *
 * <p>Before a result is stored, {@link RoundTripCheck} reads it back, and {@link Comparison} compares the copy with the
 * original. {@link JsonbResultCodec} writes plain JSON if that passes the check. Otherwise {@link TypedJson} writes the
 * result by the {@link Shape} of its declared type. Stored data never chooses a class that the declared type does not
 * allow. {@link StoredFields} chooses the fields to write, and {@link Constants} finds the objects that are replayed as
 * themselves.
 *
 * <p>At deployment, {@link ResultTypes} runs the same check on a sample, and {@link EntityRelations} warns of JPA
 * relations.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.result;

import org.jspecify.annotations.NullMarked;
