// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.OptimisticLockException;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.WhenInProgress;

/** Copies the client's version into the entity, as a generated mapper does, and relies on {@code merge} to check it. */
@Path("mapped-notes")
@Consumes("application/json")
@ApplicationScoped
public class MappedNoteResource {
    @Inject
    Notes notes;

    @PUT
    @Path("before")
    public void before(NoteResource.Edit edit) {
        notes.save(map(edit));
    }

    @PUT
    @Path("harmed")
    @Transactional
    @Idempotent(name = "edit-harmed", type = KeyType.OPTIONAL_HEADER)
    public void harmed(NoteResource.Edit edit) {
        notes.save(map(edit));
    }

    @PUT
    @Path("in-service")
    public void inService(@HeaderParam("Idempotency-Key") String key, NoteResource.Edit edit) {
        notes.saveOnce(key, edit, map(edit));
    }

    private Note map(NoteResource.Edit edit) {
        Note note = notes.find(edit.id());
        note.version = edit.version();
        note.text = edit.text();
        return note;
    }

    @ApplicationScoped
    @Transactional
    public static class Notes {
        @Inject
        EntityManager entities;

        public long create() {
            return entities.merge(new Note()).id;
        }

        public Note find(long id) {
            return entities.find(Note.class, id);
        }

        public void save(Note note) {
            try {
                entities.merge(note);
                entities.flush();
            } catch (OptimisticLockException stale) {
                throw new ClientErrorException(409, stale);
            }
        }

        @Idempotent(
                name = "save-note",
                type = KeyType.OPTIONAL_PARAM,
                key = "#{key}",
                payload = "#{edit}",
                includePrincipal = true,
                whenInProgress = WhenInProgress.WAIT)
        public long saveOnce(String key, NoteResource.Edit edit, Note note) {
            save(note);
            return edit.id();
        }
    }
}
