// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/**
 * Rejects an edit that is based on an outdated version of its note.
 *
 * <p>If you copy the client's version into a detached entity, {@code merge} checks that version. With
 * {@code @Transactional} on the endpoint, the entity is managed, and Hibernate uses the version that it has loaded. A
 * stale update would then overwrite a newer one, which {@code assertSafe} does not see. So this method compares the
 * versions itself. A stale edit gets 409, and the retry of a successful edit is replayed.
 */
@Path("notes")
@ApplicationScoped
public class NoteResource {
    public record Edit(long id, int version, String text) {}

    @PUT
    @Consumes("application/json")
    @Transactional
    @Idempotent(name = "edit-note", type = KeyType.OPTIONAL_HEADER)
    public void edit(Edit edit) {
        Note note = Note.findById(edit.id());
        if (note.version != edit.version()) {
            throw new ClientErrorException(409);
        }
        note.text = edit.text();
    }
}
