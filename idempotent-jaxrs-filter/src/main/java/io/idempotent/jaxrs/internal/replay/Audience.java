// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

/** Says who may get a stored response as it is. A response has it in the note {@link StoredResponse#AUDIENCE}. */
enum Audience {
    /** Only the first caller may get the bytes. */
    FIRST,

    /** No code of the application can have fitted the bytes to the first caller, so all who share the key may get them. */
    SHARERS,

    /** The method has returned only a status. Every caller may get that, but nothing that a provider has added. */
    STATUS
}
