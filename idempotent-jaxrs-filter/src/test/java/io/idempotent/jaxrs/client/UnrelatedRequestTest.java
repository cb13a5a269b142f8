// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.client;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.client.Client;
import jakarta.ws.rs.client.ClientBuilder;
import jakarta.ws.rs.client.ClientRequestContext;
import jakarta.ws.rs.client.ClientRequestFilter;
import jakarta.ws.rs.client.Entity;
import jakarta.ws.rs.client.Invocation;
import jakarta.ws.rs.client.InvocationCallback;
import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.OutgoingKey;
import io.idempotent.jaxrs.OutgoingKeyFilter;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import org.eclipse.microprofile.context.spi.ThreadContextController;
import org.eclipse.microprofile.context.spi.ThreadContextProvider;
import org.eclipse.microprofile.context.spi.ThreadContextSnapshot;
import org.eclipse.microprofile.rest.client.RestClientBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An outgoing key goes with its call and that call's retries, and with no other request. The client's only thread is held until
 * a test has composed its stages, so that they run on that thread. No request leaves the client.
 */
@OneRuntime
@ParameterizedClass
@EnumSource
class UnrelatedRequestTest {
    private static final String BASE = "http://127.0.0.1/";
    private static final OutgoingKey KEY = OutgoingKey.of("k");

    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> composed = new CompletableFuture<>();
    private final ExecutorService threads;
    private final Client client;

    enum Propagation {
        EXECUTOR,
        MICROPROFILE
    }

    /** A MicroProfile Rest Client. */
    public interface Shop extends AutoCloseable {
        @POST
        @Path("{path}")
        CompletionStage<Response> post(@PathParam("path") String path, String body);

        @Override
        void close();
    }

    /** An entity without {@code equals}. */
    public static final class Order {}

    UnrelatedRequestTest(Propagation propagation) {
        threads = propagation == Propagation.EXECUTOR
                ? OutgoingKey.executor(Executors.newSingleThreadExecutor())
                : new ManagedThread();
        client = ClientBuilder.newBuilder()
                .executorService(threads)
                .register(new OutgoingKeyFilter("X-Key"), 1)
                .register(new Recording(), 2)
                .build();
    }

    /** Propagates the key as a {@code ManagedExecutor} does. */
    private static final class ManagedThread extends ThreadPoolExecutor {
        private final ThreadContextProvider provider =
                ServiceLoader.load(ThreadContextProvider.class).findFirst().orElseThrow();

        ManagedThread() {
            super(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
        }

        @Override
        public void execute(Runnable task) {
            ThreadContextSnapshot snapshot = provider.currentContext(Map.of());
            super.execute(() -> {
                ThreadContextController applied = snapshot.begin();
                try {
                    task.run();
                } finally {
                    applied.endContext();
                }
            });
        }
    }

    private final class Recording implements ClientRequestFilter {
        @Override
        public void filter(ClientRequestContext request) {
            sent.add(request.getUri().getPath() + " " + request.getHeaderString("X-Key"));
            if (request.getUri().getPath().equals("/broken")) {
                throw new IllegalStateException("The connection is lost");
            }
            request.abortWith(Response.ok().build());
        }
    }

    @BeforeEach
    void holdTheThread() {
        threads.execute(composed::join);
    }

    @AfterEach
    void close() {
        composed.complete(true);
        client.close();
        threads.shutdownNow();
    }

    private Invocation.Builder request(String path) {
        return client.target(BASE + path).request();
    }

    private CompletionStage<Response> post(String path) {
        return request(path).rx().post(Entity.text("x"));
    }

    private List<String> sentUntil(CompletionStage<?> last) throws Exception {
        composed.complete(true);
        last.toCompletableFuture().handle((result, failure) -> true).get(240, TimeUnit.SECONDS);
        return sent;
    }

    @ParameterizedTest
    @ValueSource(strings = {"pay", "create"})
    void stageAfterDuring_hasNoKey_evenIfItSendsTheSameRequest(String next) throws Exception {
        assertThat(sentUntil(KEY.during(() -> post("create")).thenCompose(created -> post(next))))
                .containsExactly("/create k", "/" + next + " null");
    }

    @Test
    void blockingAndAsynchronousStagesAfterDuring_haveNoKey() throws Exception {
        CompletionStage<Response> created = KEY.during(() -> post("create"));

        assertThat(sentUntil(CompletableFuture.allOf(
                        created.thenApply(any -> request("pay").post(Entity.text("x")))
                                .toCompletableFuture(),
                        created.thenComposeAsync(any -> post("ship"), threads).toCompletableFuture())))
                .containsExactlyInAnyOrder("/create k", "/pay null", "/ship null");
    }

    @Test
    void retryInsideDuring_keepsTheKey_andRecoveryOutsideHasNone() throws Exception {
        assertThat(sentUntil(KEY.during(() -> post("broken").exceptionallyCompose(lost -> post("broken")))
                        .exceptionallyCompose(lost -> post("refund"))))
                .containsExactly("/broken k", "/broken k", "/refund null");
    }

    @Test
    void minimalStage_keepsTheKeyInside() throws Exception {
        assertThat(sentUntil(KEY.during(() -> CompletableFuture.completedStage("")
                                .thenCompose(any -> post("login"))
                                .thenCompose(any -> post("create")))
                        .thenCompose(created -> post("create"))))
                .containsExactly("/login k", "/create k", "/create null");
    }

    @Test
    void stageAfterAnInnerDuring_hasTheOuterKey() throws Exception {
        assertThat(sentUntil(OutgoingKey.of("outer")
                        .during(() -> KEY.during(() -> post("create")).thenCompose(created -> post("pay")))))
                .containsExactly("/create k", "/pay outer");
    }

    @Test
    void stagesThatDuringReturnsInAList_haveTheKey_butTheirDependentsHaveNone() throws Exception {
        List<CompletionStage<Response>> stages = KEY.during(() -> List.of(post("create"), post("audit")));

        assertThat(sentUntil(stages.get(0).thenCompose(created -> post("pay"))))
                .containsExactly("/create k", "/audit k", "/pay null");
    }

    /** Sends a request with a callback, which sends the next one. */
    private List<String> sentWithCallback(Entity<?> first, String url, Entity<?> next) throws Exception {
        CompletableFuture<CompletionStage<Response>> following = new CompletableFuture<>();
        KEY.during(() -> request("create").async().post(first, new InvocationCallback<Response>() {
            @Override
            public void completed(Response response) {
                following.complete(client.target(url).request().rx().post(next));
            }

            @Override
            public void failed(Throwable failure) {
                following.completeExceptionally(failure);
            }
        }));
        return sentUntil(following.thenCompose(stage -> stage));
    }

    @Test
    void retryFromACallback_keepsTheKey_evenOnAnotherHost() throws Exception {
        assertThat(sentWithCallback(Entity.json(new Order()), "http://localhost/create", Entity.json(new Order())))
                .containsExactly("/create k", "/create k");
    }

    @Test
    void otherPathFromACallback_hasNoKey() throws Exception {
        assertThat(sentWithCallback(Entity.text("x"), BASE + "pay", Entity.text("x")))
                .containsExactly("/create k", "/pay null");
    }

    @Test
    void otherEntityFromACallback_hasNoKey() throws Exception {
        assertThat(sentWithCallback(Entity.text("x"), BASE + "create", Entity.text("y")))
                .containsExactly("/create k", "/create null");
    }

    @Test
    void restClient_sendsTheKeyOnlyInsideDuring() throws Exception {
        try (Shop shop = RestClientBuilder.newBuilder()
                .baseUri(URI.create(BASE))
                .executorService(threads)
                .register(new OutgoingKeyFilter("X-Key"), 1)
                .register(new Recording(), 2)
                .build(Shop.class)) {
            assertThat(sentUntil(KEY.during(
                                    () -> shop.post("create", "x").thenCompose(unavailable -> shop.post("create", "x")))
                            .thenCompose(created -> shop.post("pay", "x"))))
                    .containsExactly("/create k", "/create k", "/pay null");
        }
    }

    @Test
    void cancellingTheResult_cancelsTheCall() throws Exception {
        CompletableFuture<String> call = new CompletableFuture<>();

        KEY.during(() -> call).cancel(true);

        assertThat(call).isCancelled();
    }
}
