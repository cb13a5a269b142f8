// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks;

import java.util.List;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.WhenInProgress;
import io.idempotent.it.scenarios.tasks.Results.Page;
import io.idempotent.it.scenarios.tasks.Results.Saved;
import io.idempotent.it.scenarios.tasks.Results.View;

/** Returns an entity in each of the forms that applications use. There is a subclass for each type of key. */
@Produces("application/json")
public abstract class TaskResource {
    /** A duplicate waits only briefly, so that the test can send it while the first request stands still. */
    public static final String WAIT_LIMIT = "100ms";

    @Inject
    TaskRepository tasks;

    @POST
    @Path("ENTITY/{title}")
    public Task asEntity(@PathParam("title") String title, @QueryParam("id") long id) {
        return tasks.saveTask(title, id);
    }

    @POST
    @Path("PUBLIC_FIELDS/{title}")
    public Note withPublicFields(@PathParam("title") String title, @QueryParam("id") long id) {
        return tasks.saveNote(title, id);
    }

    @POST
    @Path("RESPONSE/{title}")
    public Response inResponse(@PathParam("title") String title, @QueryParam("id") long id) {
        return Response.status(201).entity(tasks.saveTask(title, id)).build();
    }

    @POST
    @Path("LIST/{title}")
    public List<Task> inList(@PathParam("title") String title, @QueryParam("id") long id) {
        return List.of(tasks.saveTask(title, id));
    }

    @POST
    @Path("PAGE/{title}")
    public Page<Task> inPage(@PathParam("title") String title, @QueryParam("id") long id) {
        return Page.of(tasks.saveTask(title, id));
    }

    @POST
    @Path("RECORD/{title}")
    public Saved inRecord(@PathParam("title") String title, @QueryParam("id") long id) {
        return new Saved("saved", tasks.saveTask(title, id));
    }

    @POST
    @Path("GETTERS/{title}")
    public Response behindGetters(@PathParam("title") String title, @QueryParam("id") long id) {
        return Response.ok(new View(tasks.saveTask(title, id))).build();
    }

    @POST
    @Path("FILTERED/{title}")
    @Results.WithCors
    public Task behindFilter(@PathParam("title") String title, @QueryParam("id") long id) {
        return tasks.saveTask(title, id);
    }

    @POST
    @Path("LAZY_LIST/{title}")
    public Board withLazyList(
            @PathParam("title") String title, @QueryParam("id") long id, @QueryParam("edit") Board.Edit edit) {
        return tasks.editBoard(title, id, edit);
    }

    @POST
    @Path("LAZY_LIST_AS_XML/{title}")
    @Produces("application/xml")
    public Response withLazyListAsXml(
            @PathParam("title") String title, @QueryParam("id") long id, @QueryParam("edit") Board.Edit edit) {
        return Response.ok(tasks.editBoard(title, id, edit)).build();
    }

    @POST
    @Path("LAZY_LIST_IN_LIST/{title}")
    public List<Board> withLazyListInList(
            @PathParam("title") String title, @QueryParam("id") long id, @QueryParam("edit") Board.Edit edit) {
        return List.of(tasks.editBoard(title, id, edit));
    }

    @Path("tasks/BEAN/HEADER")
    @ApplicationScoped
    @Transactional
    @Idempotent(type = KeyType.HEADER, whenInProgress = WhenInProgress.WAIT, waitLimit = TaskResource.WAIT_LIMIT)
    public static class HeaderBean extends TaskResource {}

    @Path("tasks/BEAN/OPTIONAL_HEADER")
    @ApplicationScoped
    @Transactional
    @Idempotent(
            type = KeyType.OPTIONAL_HEADER,
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = TaskResource.WAIT_LIMIT)
    public static class OptionalHeaderBean extends TaskResource {}

    @Path("tasks/BEAN/TOKEN")
    @ApplicationScoped
    @Transactional
    @Idempotent(type = KeyType.TOKEN, whenInProgress = WhenInProgress.WAIT, waitLimit = TaskResource.WAIT_LIMIT)
    public static class TokenBean extends TaskResource {}

    @Path("tasks/BEAN/PARAM")
    @ApplicationScoped
    @Transactional
    @Idempotent(
            key = "#{title}",
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = TaskResource.WAIT_LIMIT,
            anonymous = AnonymousAccess.ALLOW,
            payload = {})
    public static class ParamBean extends TaskResource {}

    @Path("tasks/BEAN/OPTIONAL_PARAM")
    @ApplicationScoped
    @Transactional
    @Idempotent(
            type = KeyType.OPTIONAL_PARAM,
            key = "#{title}",
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = TaskResource.WAIT_LIMIT,
            anonymous = AnonymousAccess.ALLOW,
            payload = {})
    public static class OptionalParamBean extends TaskResource {}
}
