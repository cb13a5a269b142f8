// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.replay;

import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import jakarta.xml.bind.annotation.XmlRootElement;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.WhenInProgress;
import io.idempotent.it.ordinary.OrdinaryFilters;

/** Acknowledges an event in XML, as some payment providers demand. It needs a server with JAXB. */
@Path("xml-notices")
@ApplicationScoped
public class XmlNotices {
    @XmlRootElement(name = "xml")
    public static class Acknowledgement {
        public String id = UUID.randomUUID().toString();
    }

    @POST
    @Path("{event}")
    @Produces("application/xml")
    @OrdinaryFilters.WithCors
    @Transactional
    @Idempotent(
            key = "#{event}",
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "20s",
            anonymous = AnonymousAccess.ALLOW)
    public Response receive(@PathParam("event") String event) {
        return Response.ok(new Acknowledgement()).build();
    }
}
