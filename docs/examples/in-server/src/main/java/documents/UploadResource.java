// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package documents;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

import jakarta.enterprise.context.RequestScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.EntityPart;
import jakarta.ws.rs.core.MediaType;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

@Path("uploads")
@RequestScoped
@Produces("text/plain")
public class UploadResource {
    @PersistenceContext
    EntityManager entities;

    /** Adds a document for each file, and returns the number of bytes. The example does not store the content. */
    @POST
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Transactional
    @Idempotent(name = "upload", type = KeyType.OPTIONAL_HEADER)
    public String upload(List<EntityPart> files) throws IOException {
        long bytes = 0;
        for (EntityPart file : files) {
            entities.persist(new Document(file.getFileName().orElse(file.getName())));
            bytes += file.getContent().transferTo(OutputStream.nullOutputStream());
        }
        return bytes + " bytes";
    }
}
