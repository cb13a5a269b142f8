// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.state;

/** How the resource method of a request takes part in the request's attempt. */
public enum RequestMode {
    /** The method's interceptor joins the attempt. */
    JOINED,
    /** The method's interceptor joins the attempt, and the result comes from another thread, maybe after the request scope has ended. */
    ASYNC,
    /** The resource has no interceptors, so the response alone reports what happened. */
    ALONE
}
