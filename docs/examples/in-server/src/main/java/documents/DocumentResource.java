// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package documents;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;

@Path("documents")
@RequestScoped
@Produces("text/plain")
public class DocumentResource {
    @Inject
    Documents documents;

    @POST
    public String add(@HeaderParam("Idempotency-Key") String key, String title) throws Exception {
        try {
            return documents.add(key, title);
        } catch (EmptyTitleException empty) {
            throw new BadRequestException(empty);
        }
    }

    /** Do not copy this. The bean commits before the key does, so a failure between the two repeats its write. */
    @POST
    @Path("unsafe")
    @Idempotent(name = "add-document-unsafely", type = KeyType.OPTIONAL_HEADER, recovery = Recovery.RETRY)
    public String addUnsafely(String title) throws Exception {
        return documents.add(null, title);
    }

    @GET
    public long count(@QueryParam("title") String title) {
        return documents.count(title);
    }
}
