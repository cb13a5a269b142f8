// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.client;

import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;

import jakarta.ws.rs.client.Client;
import jakarta.ws.rs.client.ClientBuilder;
import jakarta.ws.rs.client.ClientRequestContext;
import jakarta.ws.rs.client.ClientRequestFilter;
import jakarta.ws.rs.client.Entity;
import jakarta.ws.rs.client.Invocation;
import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.OutgoingKey;
import io.idempotent.jaxrs.OutgoingKeyFilter;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.testing.LogBook;
import io.smallrye.mutiny.Uni;
import org.eclipse.microprofile.context.spi.ThreadContextController;
import org.eclipse.microprofile.context.spi.ThreadContextProvider;
import org.eclipse.microprofile.context.spi.ThreadContextSnapshot;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A client request without a key is never sent in silence. No request leaves the client; QuarkusIT has real retries. */
@OneRuntime
class LostKeyTest {
    /** Warnings are logged once for each header. */
    private final String header = "X-" + UUID.randomUUID();

    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final LogBook log = LogBook.open();
    private final Client client =
            ClientBuilder.newClient().register(new OutgoingKeyFilter(header), 1).register(new Recording(), 2);

    interface Bank {
        @Retry
        CompletionStage<String> retriedStage();

        @Retry
        Uni<String> retriedUni();

        @Retry
        String retriedBlocking();

        CompletionStage<String> stage();
    }

    private final class Recording implements ClientRequestFilter {
        @Override
        public void filter(ClientRequestContext request) {
            sent.add(String.valueOf(request.getHeaderString(header)));
            request.abortWith(Response.ok().build());
        }
    }

    @AfterEach
    void close() {
        client.close();
        log.close();
    }

    private Invocation.Builder request() {
        return client.target("http://127.0.0.1/charges").request();
    }

    private Response call(String method) throws NoSuchMethodException {
        return request()
                .property("org.eclipse.microprofile.rest.client.invokedMethod", Bank.class.getMethod(method))
                .post(Entity.text("x"));
    }

    private List<String> warnings() {
        return log.messages().stream().filter(line -> line.contains(header)).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"retriedStage", "retriedUni"})
    void asynchronousRetryWithoutItsKey_isNotSent(String method) throws Exception {
        OutgoingKey.of("secret").during(() -> call(method));

        assertThatThrownBy(() -> call(method))
                .hasMessageContainingAll("IDEMPOTENT-177", "Bank#" + method, "@HeaderParam")
                .hasMessageNotContaining("secret");
        assertThat(sent).containsExactly("secret");
    }

    @Test
    void requestThatHttpDefinesAsIdempotent_isSentWithoutAKey() throws Exception {
        Invocation.Builder retried = request()
                .property("org.eclipse.microprofile.rest.client.invokedMethod", Bank.class.getMethod("retriedStage"));
        OutgoingKey.of("one").during(() -> call("retriedStage"));

        retried.put(Entity.text("x"));

        assertThat(sent).containsExactly("one", "null");
    }

    @Test
    void methodThatNeverHadAKey_isSentWithOneWarning() throws Exception {
        call("retriedStage");
        call("retriedStage");

        assertThat(sent).containsExactly("null", "null");
        assertThat(warnings()).singleElement().asString().contains("IDEMPOTENT-176", "Bank#retriedStage");
    }

    @ParameterizedTest
    @ValueSource(strings = {"retriedBlocking", "stage"})
    void methodWithoutRetriesOnOtherThreads_mayBeCalledWithoutAKey(String method) throws Exception {
        OutgoingKey.of("one").during(() -> call(method));
        call(method);

        assertThat(sent).containsExactly("one", "null");
        assertThat(warnings()).singleElement().asString().contains("IDEMPOTENT-176");
    }

    @Test
    void keyLostOnAnotherThread_isWarnedOf() throws Exception {
        OutgoingKey.of("one")
                .during(() -> request().async().post(Entity.text("x")).get());

        assertThat(sent).containsExactly("null");
        assertThat(warnings()).singleElement().asString().contains("IDEMPOTENT-176", "OutgoingKey.executor");
    }

    @Test
    void requestThatNeedsNoKeyOrHasItsOwn_logsNothing() {
        request().get();
        request().delete();
        request().header(header, "own").post(Entity.text("x"));

        assertThat(sent).containsExactly("null", "null", "own");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void contextPropagation_carriesTheKeyAndRestoresTheThread() throws Exception {
        ThreadContextProvider provider =
                ServiceLoader.load(ThreadContextProvider.class).findFirst().orElseThrow();
        ThreadContextSnapshot captured = OutgoingKey.of("one").during(() -> provider.currentContext(Map.of()));
        FutureTask<Response> elsewhere =
                new FutureTask<>(() -> OutgoingKey.of("own").during(() -> {
                    for (ThreadContextSnapshot snapshot : List.of(captured, provider.clearedContext(Map.of()))) {
                        ThreadContextController applied = snapshot.begin();
                        call("stage");
                        applied.endContext();
                    }
                    return call("stage");
                }));
        new Thread(elsewhere).start();
        elsewhere.get();

        assertThat(sent).containsExactly("one", "null", "own");
    }
}
