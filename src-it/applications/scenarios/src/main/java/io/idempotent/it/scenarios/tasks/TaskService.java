// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.Idempotent;
import io.idempotent.ResultNotStorableException;
import io.idempotent.WhenInProgress;

/** An idempotent bean that returns entities to a resource without the annotation. */
@ApplicationScoped
@Transactional
@Idempotent(
        key = "#{title}",
        payload = {},
        whenInProgress = WhenInProgress.WAIT,
        waitLimit = TaskResource.WAIT_LIMIT)
public class TaskService {
    @Inject
    TaskRepository tasks;

    public Task saveTask(String title, long id) {
        return tasks.saveTask(title, id);
    }

    public Note saveNote(String title, long id) {
        return tasks.saveNote(title, id);
    }

    public Board editBoard(String title, long id, Board.Edit edit) {
        return tasks.editBoard(title, id, edit);
    }

    /** Returns a note with a value in the hidden field that the title names. */
    public Note hideField(String title) {
        Note note = new Note();
        if (title.equals("pin")) {
            note.pin = "1234";
        } else {
            note.setCode("1234");
        }
        return note;
    }

    @Path("tasks/SERVICE/PARAM")
    @Produces("application/json")
    @ApplicationScoped
    public static class Caller {
        @Inject
        TaskService tasks;

        @POST
        @Path("hidden/{field}")
        @Produces("text/plain")
        public String storeHiddenField(@PathParam("field") String field) {
            try {
                tasks.hideField(field);
                return "stored";
            } catch (ResultNotStorableException rejected) {
                return rejected.getMessage();
            }
        }

        @POST
        @Path("ENTITY/{title}")
        public Task asEntity(@PathParam("title") String title, @QueryParam("id") long id) {
            return tasks.saveTask(title, id);
        }

        @POST
        @Path("LAZY_LIST/{title}")
        public Board withLazyList(
                @PathParam("title") String title, @QueryParam("id") long id, @QueryParam("edit") Board.Edit edit) {
            return tasks.editBoard(title, id, edit);
        }

        @POST
        @Path("PUBLIC_FIELDS/{title}")
        public Note withPublicFields(@PathParam("title") String title, @QueryParam("id") long id) {
            return tasks.saveNote(title, id);
        }
    }
}
