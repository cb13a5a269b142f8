// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.CDI;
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
import io.idempotent.WhenInProgress;
import io.idempotent.it.hidden.Disturbances;
import io.idempotent.it.hidden.Hiders;
import io.idempotent.it.hidden.Wire;
import io.idempotent.jaxrs.fixtures.DoubtDesk;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.jaxrs.fixtures.PoolDuringCommit;
import io.idempotent.jaxrs.fixtures.RetryNode;
import io.idempotent.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A result changes during the commit, as JPA's flush changes it, on pools that cannot all write at that moment. */
@Tag("slow")
@OneRuntime
class ChangeDuringCommitTest {
    private static final String FLUSHED = "{\"version\":1}";
    private static final String WARNING = "IDEMPOTENT-487";

    public static class Article {
        public int version;
    }

    /** Has a getter that looks a bean up, as one that runs a query does. */
    public static class QueryingArticle extends Article {
        public boolean isListed() {
            return CDI.current().select(Articles.class).isResolvable();
        }
    }

    /** Counts how often it is rendered between the flush and the end of the commit. */
    public static class CountingArticle extends Article {
        private static final AtomicInteger RENDERED = new AtomicInteger();

        public boolean isListed() {
            RENDERED.incrementAndGet();
            return true;
        }
    }

    private record CountedFlush(CountingArticle article) implements Synchronization {
        private static final AtomicInteger RENDERINGS = new AtomicInteger();

        @Override
        public void beforeCompletion() {
            article.version = 1;
            CountingArticle.RENDERED.set(0);
        }

        @Override
        public void afterCompletion(int status) {
            RENDERINGS.set(CountingArticle.RENDERED.get());
        }
    }

    @Path("articles")
    @Produces("application/json")
    @ApplicationScoped
    @Transactional
    @Hiders.Pausable
    public static class Articles {
        @POST
        @Path("{change}")
        @Idempotent(type = KeyType.HEADER, whenInProgress = WhenInProgress.WAIT, waitLimit = "100ms")
        public Article save(@HeaderParam("Idempotency-Key") String key, @PathParam("change") String change) {
            Article article = new Article();
            new TransactionSynchronizationRegistryImple().registerInterposedSynchronization(new Flush(article));
            article.version = change.equals("early") ? 1 : 0;
            return article;
        }

        @POST
        @Path("counting")
        @Idempotent(type = KeyType.HEADER)
        public CountingArticle saveCounting(@HeaderParam("Idempotency-Key") String key) {
            CountingArticle article = new CountingArticle();
            new TransactionSynchronizationRegistryImple().registerInterposedSynchronization(new CountedFlush(article));
            return article;
        }

        @POST
        @Path("querying-{version}")
        @Idempotent(
                key = "#{key}",
                payload = {})
        public Response saveQuerying(@HeaderParam("Idempotency-Key") String key, @PathParam("version") int version) {
            Article article = new QueryingArticle();
            new TransactionSynchronizationRegistryImple().registerInterposedSynchronization(new Flush(article));
            article.version = version;
            return Response.ok(article).build();
        }
    }

    private record Flush(Article article) implements Synchronization {
        @Override
        public void beforeCompletion() {
            article.version = 1;
        }

        @Override
        public void afterCompletion(int status) {
            // The article does not change after the commit.
        }
    }

    @ParameterizedTest
    @EnumSource
    void duplicate_getsTheSentResponse_andWaitsOnlyIfTheCommitCannotStoreIt(PoolDuringCommit pool) throws Exception {
        // Redis would hold every duplicate back until the response is sent.
        Map<String, String> settings = Map.of(PoolDuringCommit.SETTING, pool.name(), "idempotent.redis.address", "");
        try (RetryNode node = new RetryNode(settings, Articles.class, Disturbances.class)) {
            assertThat(save(node, "early").join()).isEqualTo(FLUSHED);
            assertThat(node.log()).as("after a method that flushes").doesNotContain(WARNING);

            node.post("disturbances/hold/committed-late", Map.of()).join();
            CompletableFuture<String> first = save(node, "late");
            node.post("disturbances/await/committed-late", Map.of()).join();
            String beforeResponse = save(node, "late").join();
            node.post("disturbances/release/committed-late", Map.of()).join();

            assertThat(first.join()).isEqualTo(FLUSHED);
            assertThat(beforeResponse).contains(pool == PoolDuringCommit.ENLISTS ? FLUSHED : "in-progress");
            Eventually.holds(
                    Duration.ofMinutes(1), () -> !save(node, "late").join().contains("in-progress"));
            assertThat(save(node, "late").join()).isEqualTo(FLUSHED);
            assertThat(node.log().contains(WARNING)).isEqualTo(pool != PoolDuringCommit.ENLISTS);
        }
    }

    /** This store has no {@code amend}, so a write during the commit would fail the request. */
    @Test
    void customStore_getsTheChangeAfterTheCommit_withAWarning() throws Exception {
        Map<String, String> settings = Map.of(
                "idempotent.store",
                "custom",
                "idempotent.datasource",
                "",
                "idempotent.redis.address",
                "",
                DoubtDesk.Charges.class.getName() + "/charge/Idempotent/recovery",
                "RETRY");
        try (RetryNode node = new RetryNode(settings, Articles.class, Disturbances.class)) {
            assertThat(save(node, "early").join()).isEqualTo(FLUSHED);
            assertThat(node.log()).as("after a method that flushes").doesNotContain(WARNING);

            assertThat(save(node, "late").join()).isEqualTo(FLUSHED);
            Eventually.holds(
                    Duration.ofMinutes(1), () -> save(node, "late").join().equals(FLUSHED));
            assertThat(node.log()).contains(WARNING);
        }
    }

    @Test
    void getterThatMayQuery_runsDuringTheCommit_withoutEclipseLink() throws Exception {
        try (RetryNode node = new RetryNode(Articles.class, Disturbances.class)) {
            String first = save(node, "querying-0").join();

            assertThat(save(node, "querying-0").join()).isEqualTo(first).contains("\"version\":1");
            assertThat(node.log()).doesNotContain(WARNING);
        }
    }

    @Test
    void changedResult_isRenderedOnceDuringTheCommit() throws Exception {
        try (RetryNode node = new RetryNode(Articles.class, Disturbances.class)) {
            assertThat(save(node, "counting").join()).contains("\"version\":1");
            assertThat(CountedFlush.RENDERINGS).hasValue(1);
        }
    }

    private static CompletableFuture<String> save(RetryNode node, String change) {
        return node.post("articles/" + change, Map.of("Idempotency-Key", change))
                .thenApply(Wire::body);
    }
}
