// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Stores the responses of idempotent resource methods, and replays them to duplicates.
 *
 * <p>A method's <em>outcome</em> is its result or exception. The <em>draft</em> is the response that is rendered from
 * the result before the commit, and so before any response filter. The <em>sent response</em> is what the client got,
 * after all providers (filters, interceptors and writers). A provider is <em>opaque</em> if it can change the response,
 * may read state that the method sets, and is not declared with {@code @RepeatableProvider}. The method does not run
 * for a replay, so an opaque provider might then reveal data that it hid the first time.
 *
 * <p>Each resource method has one {@code ResponsePipeline}, which opens an {@code Exchange} for each request. The
 * exchange's {@code RequestFacts} hold what is known before the method runs. They include the {@code ResponsePath},
 * which finds the application code between the outcome and the client, and the {@code ReplayPolicy}, a pure function
 * that decides what is stored and what a duplicate gets.
 *
 * <p>If the method runs, {@code FirstRequest} supplies the draft that the commit stores, unless the operation stores
 * the result itself. If the policy asks for it, one more statement stores the sent response. If the key was used
 * before, {@code Duplicate} reads the record and carries out the policy's decision. The
 * first caller gets the sent response. Another caller gets a response that is rebuilt from the draft or the outcome,
 * but only if it equals the sent response or the application's code is declared repeatable.
 *
 * <p>The pipeline calls the exchange's {@code ResponseHooks} before and after the response filters, and outside and
 * inside the writer interceptors. There are three kinds of hooks. {@code ResponseCopier} copies the response while it is
 * sent. {@code Replay} restores a stored response after the providers have run. {@code ComparedReplay} buffers a
 * rebuilt response, and rejects the request if that response differs from the sent one. {@code StoredResponse} and
 * {@code BoundResponse} are the storage formats.
 */
@NullMarked
package io.idempotent.jaxrs.internal.replay;

import org.jspecify.annotations.NullMarked;
