// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.io.IOException;

import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.ext.WriterInterceptorContext;

/** Follows one response through the application's providers. Its methods are called in the order in which they stand. */
sealed interface ResponseHooks permits ComparedReplay, FirstResponse, Replay {
    /** Runs before all response filters. */
    void beforeFilters(ContainerResponseContext response);

    /** Runs after them. */
    void afterFilters(ContainerResponseContext response);

    /** Runs around all writer interceptors. */
    void aroundInterceptors(WriterInterceptorContext context) throws IOException;

    /** Runs inside them. */
    void aroundWriter(WriterInterceptorContext context) throws IOException;
}
