// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;

import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;

/** The classes in which {@link TaskResource} wraps an entity, and its response filter. */
public final class Results {
    private Results() {}

    public record Saved(String status, Task task) {}

    public static class Page<T> {
        private List<T> content;

        static <T> Page<T> of(T element) {
            Page<T> page = new Page<>();
            page.content = List.of(element);
            return page;
        }

        public List<T> getContent() {
            return content;
        }

        public int getSize() {
            return content.size();
        }
    }

    /** Shows a part of an entity through its getters. No serializer reads its field. */
    public static class View {
        private final transient Task task;

        View(Task task) {
            this.task = task;
        }

        /** Throws if the entity has no id yet. */
        public long getId() {
            return task.getId();
        }

        public int getVersion() {
            return task.getVersion();
        }

        public String getTitle() {
            return task.getTitle();
        }
    }

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithCors {}

    @Provider
    @WithCors
    public static class Cors implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            // With this call, the library cannot prove that the filter only sets headers.
            request.setProperty("filtered", true);
            response.getHeaders().putSingle("Access-Control-Allow-Origin", "*");
        }
    }
}
