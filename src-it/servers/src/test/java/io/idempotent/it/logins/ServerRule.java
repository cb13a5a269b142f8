// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.logins;

/** A kind of request that a server rejects before the library sees it. */
enum ServerRule {
    /** The server checks {@code @RolesAllowed} against its own login, and so rejects the users of a JAX-RS filter. */
    ROLES_NEED_SERVERS_LOGIN,
    /** With Basic authentication, the server asks for a password even if the method has {@code @PermitAll}. */
    PERMIT_ALL_NEEDS_PASSWORD
}
