// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.AbstractList;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.function.Supplier;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.persistence.Entity;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

import com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionSynchronizationRegistryImple;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.it.hidden.Wire;
import io.idempotent.jaxrs.RepeatableProvider;
import io.idempotent.jaxrs.fixtures.RetryNode;
import io.idempotent.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Serializing a response again during the commit must neither fail its method, nor make a replay repeat an edit. */
@Tag("slow")
class EditBeforeCommitTest {
    public static class Label {
        public String text = "tea";
    }

    @Entity
    public static class StoredLabel extends Label {}

    /** Has a getter that looks a bean up, as one that runs a query does. */
    @Entity
    public static class QueryingLabel {
        int edits;

        public String getText() {
            return CDI.current().select(Catalog.class).get().findText();
        }
    }

    /** Has a getter that runs a query. */
    @RepeatableProvider
    public static class SuppliedLabel {
        private final transient Supplier<String> query;

        SuppliedLabel(Supplier<String> query) {
            this.query = query;
        }

        public String getText() {
            return query.get();
        }
    }

    /** Rolls the transaction back if it is asked between the flush and the end of the commit. */
    @ApplicationScoped
    public static class Catalog implements Synchronization {
        private volatile boolean isFlushed;

        @Override
        public void beforeCompletion() {
            isFlushed = true;
        }

        @Override
        public void afterCompletion(int status) {
            isFlushed = false;
        }

        String findText() {
            if (isFlushed) {
                new TransactionSynchronizationRegistryImple().setRollbackOnly();
            }
            return "tea";
        }
    }

    public record Parcel(String text, @JsonbTransient Collection<String> lines) {}

    /** Fails as a lazy relation of a detached entity does. */
    private static final class UnloadedList extends AbstractList<String> {
        @Override
        public String get(int index) {
            throw new IllegalStateException("The list is not loaded");
        }

        @Override
        public int size() {
            return 1;
        }
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Edited {}

    /** Runs where an EJB's interceptor does: inside the transaction, but after the library has stored the result. */
    @Edited
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE + 205)
    public static class Editor {
        @AroundInvoke
        Object edit(InvocationContext call) throws Exception {
            Response response = (Response) call.proceed();
            if (call.getParameters()[0].equals("closed")) {
                try (response) {
                    return Response.fromResponse(response).build();
                }
            }
            return mark(response);
        }
    }

    /** An EJB's interceptor also gets each replay, which in a CDI bean takes a second interceptor. */
    @Edited
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE)
    public static class ReplayEditor {
        @AroundInvoke
        Object edit(InvocationContext call) throws Exception {
            Response response = (Response) call.proceed();
            return response.getHeaderString("Idempotent-Replayed") == null ? response : mark(response);
        }
    }

    private static Response mark(Response response) {
        if (response.getEntity() instanceof Label label) {
            label.text += "!";
        } else if (response.getEntity() instanceof QueryingLabel label) {
            label.edits++;
        }
        return response;
    }

    @Path("labels")
    @Produces("application/json")
    @ApplicationScoped
    @Transactional
    public static class Labels {
        @Inject
        Catalog catalog;

        @POST
        @Path("expression/{kind}")
        @Edited
        @Idempotent(key = "#{kind}")
        public Response print(@PathParam("kind") String kind) {
            return Response.ok(kind.equals("entity") ? new StoredLabel() : new Label())
                    .build();
        }

        @POST
        @Path("header/{kind}")
        @Edited
        @Idempotent(type = KeyType.HEADER)
        public Response printByHeader(@PathParam("kind") String kind) {
            return Response.ok(new Label()).build();
        }

        @POST
        @Path("querying")
        @Edited
        @Idempotent(key = "#{key}")
        public Response lookUp(@HeaderParam("Idempotency-Key") String key) {
            new TransactionSynchronizationRegistryImple().registerInterposedSynchronization(catalog);
            return Response.ok(new QueryingLabel()).build();
        }

        @POST
        @Path("supplied")
        @Idempotent(type = KeyType.HEADER)
        public SuppliedLabel supply() {
            new TransactionSynchronizationRegistryImple().registerInterposedSynchronization(catalog);
            return new SuppliedLabel(catalog::findText);
        }

        @POST
        @Path("parcel")
        @Idempotent(type = KeyType.HEADER)
        public Parcel pack() {
            return new Parcel("tea", Collections.unmodifiableCollection(new UnloadedList()));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "expression/plain, tea!",
        "expression/entity, tea!",
        "header/plain, tea!",
        "header/closed, tea",
        "parcel, tea",
        "querying, tea",
        "supplied, tea"
    })
    void retry_getsTheFirstResponse(String path, String text) throws Exception {
        String expected = "{\"text\":\"" + text + "\"}";
        try (RetryNode node = new RetryNode(Labels.class)) {
            assertThat(post(node, path)).isEqualTo(expected);
            Eventually.holds(Duration.ofMinutes(1), () -> !post(node, path).contains("in-progress"));
            assertThat(post(node, path)).as("the retry").isEqualTo(expected);
        }
    }

    private static String post(RetryNode node, String path) {
        return Wire.body(
                node.post("labels/" + path, Map.of("Idempotency-Key", "first")).join());
    }
}
