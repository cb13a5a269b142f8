// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.added;

import java.util.UUID;

import jakarta.enterprise.context.RequestScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** The first idempotent endpoint of an existing application. */
@Path("fees")
@RequestScoped
public class Fees {
    @POST
    @Transactional
    @Idempotent(type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW)
    @Produces(MediaType.TEXT_PLAIN)
    public String pay() {
        return UUID.randomUUID().toString();
    }
}
