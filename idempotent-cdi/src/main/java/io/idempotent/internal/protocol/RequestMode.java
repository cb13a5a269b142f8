// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

/** Describes how the resource method of an HTTP request takes part in the attempt that a filter has begun. */
public enum RequestMode {
    /** The resource method is synchronous, and its interceptor takes over the attempt that the filter began. */
    JOINED,
    /**
     * The resource method is asynchronous, and its interceptor takes over the attempt that the filter began. The result
     * comes from another thread, possibly after the request scope has ended.
     */
    ASYNC,
    /** The resource has no interceptors, so the library learns the call's outcome only from the HTTP response. */
    ALONE
}
