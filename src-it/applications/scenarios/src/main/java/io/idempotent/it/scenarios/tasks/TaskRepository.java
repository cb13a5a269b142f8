// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Adds or updates an entity, and leaves the flush to the commit. The title also names the request's stops. */
@ApplicationScoped
public class TaskRepository {
    @PersistenceContext
    EntityManager entities;

    @Inject
    Stops stops;

    @Inject
    Event<Stops.Commit> commits;

    /** Updates the task with the id, or adds one if the id is 0. */
    public Task saveTask(String title, long id) {
        Task task = id == 0 ? new Task() : entities.find(Task.class, id);
        task.setTitle(title);
        return save(task, title);
    }

    /** Updates the note with the id, or adds one if the id is 0. */
    public Note saveNote(String title, long id) {
        Note note = id == 0 ? new Note() : entities.find(Note.class, id);
        note.rename(title);
        return save(note, title);
    }

    /** Changes the cards of a board, and returns that board without loading its list. */
    public Board editBoard(String title, long id, Board.Edit edit) {
        Board board = entities.find(Board.class, id);
        switch (edit) {
            case PERSIST -> {
                Card card = new Card();
                card.setBoard(id);
                card.setTitle("new");
                entities.persist(card);
            }
            case REMOVE ->
                entities.remove(entities.createQuery("SELECT c FROM Card c WHERE c.board = :id", Card.class)
                        .setParameter("id", id)
                        .getSingleResult());
            case NATIVE_INSERT ->
                entities.createNativeQuery("INSERT INTO card (board, title) VALUES (?1, 'new')")
                        .setParameter(1, id)
                        .executeUpdate();
        }
        return passStops(board, title);
    }

    private <T> T save(T entity, String title) {
        entities.persist(entity);
        return passStops(entity, title);
    }

    private <T> T passStops(T entity, String title) {
        stops.stopAt("method-" + title);
        commits.fire(new Stops.Commit("commit-" + title));
        return entity;
    }
}
