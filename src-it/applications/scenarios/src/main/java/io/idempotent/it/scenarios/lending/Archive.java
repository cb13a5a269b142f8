// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.lending;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

import io.idempotent.IdempotencyDatasource;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** The part of {@link Lending} that only Quarkus has, on an XA pool of MariaDB. */
@Path("archive")
@Produces("text/plain")
@ApplicationScoped
@IdempotencyDatasource("archive")
public class Archive {
    @POST
    @Transactional
    @Idempotent(name = "archive", type = KeyType.HEADER)
    public String archive(String id) {
        return Lending.write("archive", id);
    }

    /** This control shows what Quarkus does without the library. */
    @POST
    @Path("plain")
    @Transactional
    public String plain(String id) {
        return Lending.write("archive", id);
    }
}
