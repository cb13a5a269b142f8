// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.keys;

import java.io.ByteArrayOutputStream;
import java.io.ObjectOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;

import jakarta.batch.operations.JobOperator;
import jakarta.enterprise.concurrent.spi.ThreadContextRestorer;
import jakarta.enterprise.concurrent.spi.ThreadContextSnapshot;
import jakarta.enterprise.context.control.RequestContextController;

import io.idempotent.Refusal;
import io.idempotent.calls.keys.CallerSourcesTest.ApiKeys;
import io.idempotent.internal.bridge.RequestSender;
import io.idempotent.internal.cdi.ConcurrencyCallerProvider;
import io.idempotent.internal.cdi.HttpBridge;
import io.idempotent.internal.cdi.MicroProfileCallerProvider;
import io.idempotent.testing.Application;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.eclipse.microprofile.context.spi.ThreadContextController;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static io.idempotent.testkit.Callers.asGuest;
import static io.idempotent.testkit.Callers.asUser;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The context providers carry a caller past the end of its request. {@code TaskCallersIT} has the real executors. */
class CarriedCallersTest {
    enum Api {
        CONCURRENCY,
        MICROPROFILE;

        ThreadContextSnapshot capture() {
            if (this == CONCURRENCY) {
                return new ConcurrencyCallerProvider().currentContext(Map.of());
            }
            var snapshot = new MicroProfileCallerProvider().currentContext(Map.of());
            return () -> {
                ThreadContextController context = snapshot.begin();
                return context::endContext;
            };
        }
    }

    private record Token(String value, boolean awaitsAuthentication) implements RequestSender {
        @Override
        public Optional<Principal> principal() {
            assertThat(awaitsAuthentication)
                    .as("the request is made to authenticate")
                    .isFalse();
            return Optional.empty();
        }

        @Override
        public Optional<String> credential() {
            return Optional.of(value);
        }

        @Override
        public String describeRequest() {
            return "";
        }
    }

    @ParameterizedTest
    @EnumSource
    void task_hasTheCallerOfItsRequest_andLeavesNoneOnItsThread(Api api) throws Exception {
        try (Application application = start(Expenses.class)) {
            Callable<String> submit = () -> application.bean(Expenses.class).submit("1");
            String first = in(asUser("ann", api::capture), submit);
            ThreadContextSnapshot ofBob = asUser("bob", api::capture);

            assertThat(asUser("ann", submit)).isEqualTo(first);
            assertNotAllowed(() -> asUser("bob", submit));
            assertNotAllowed(() -> in(ofBob, submit));
            assertNotAllowed(() -> in(in(ofBob, api::capture), submit));
            assertNotAllowed(() -> in(asGuest(api::capture), submit));
            assertThat(submit.call()).as("a job on that thread").isEqualTo(first);
            assertThat(in(api.capture(), submit)).as("a task of a job").isEqualTo(first);
        }
    }

    @ParameterizedTest
    @EnumSource
    void task_hasTheTokenOfItsRequest(Api api) throws Exception {
        try (Application application = start(Expenses.class)) {
            Callable<String> submit = () -> application.bean(Expenses.class).submit("1");
            String first = in(send(application, new Token("of ann", false), api::capture), submit);

            assertThat(send(application, new Token("of ann", false), submit)).isEqualTo(first);
            assertNotAllowed(() -> in(send(application, new Token("of bob", false), api::capture), submit));
        }
    }

    @Test
    void task_hasTheKeysOfItsUser() throws Exception {
        try (Application application = start(PerUserService.class, ApiKeys.class)) {
            PerUserService own = application.bean(PerUserService.class);
            asUser("ann", () -> own.own("1", "ann's"));

            assertThat(in(asUser("ann", Api.CONCURRENCY::capture), () -> own.own("1", "again")))
                    .isEqualTo("ann's");
            assertThat(in(asUser("bob", Api.CONCURRENCY::capture), () -> own.own("1", "bob's")))
                    .isEqualTo("bob's");
        }
    }

    @Test
    void task_hasTheUserWhomTheResolverHasNamed_evenIfThatResolverCreatesTasks() throws Exception {
        try (Application application = start(Expenses.class, ApiKeys.class)) {
            Callable<String> submit = () -> application.bean(Expenses.class).submit("1");
            ThreadContextSnapshot ofAnn = captureAsResolved(application, "ann");
            ThreadContextSnapshot ofBob = captureAsResolved(application, "bob");
            application.bean(ApiKeys.class).replyWith(() -> {
                throw new IllegalStateException("There is no request");
            });
            String first = in(ofAnn, submit);

            assertThat(in(ofAnn, submit)).isEqualTo(first);
            assertNotAllowed(() -> in(ofBob, submit));
        }
    }

    private static ThreadContextSnapshot captureAsResolved(Application application, String user) throws Exception {
        application.bean(ApiKeys.class).replyWith(() -> {
            Api.CONCURRENCY.capture();
            return Optional.of(user);
        });
        return send(application, new Token("shared", false), Api.CONCURRENCY::capture);
    }

    @Test
    void reactiveCode_asksNoResolver() throws Exception {
        try (Application application = start(Expenses.class, ApiKeys.class)) {
            send(application, new Token("of ann", false), Api.MICROPROFILE::capture);

            assertThat(application.bean(ApiKeys.class).questions()).isZero();
        }
    }

    @Test
    void reactiveCode_startsNoAuthentication_andDoesNotTakeTheUserForAToken() throws Exception {
        try (Application application = start(Expenses.class)) {
            Callable<String> submit = () -> application.bean(Expenses.class).submit("1");
            String first = in(send(application, new Token("of ann", true), Api.MICROPROFILE::capture), submit);

            assertThat(asUser("ann", submit)).isEqualTo(first);
        }
    }

    @Test
    void batchJob_doesNotKeepTheUserWhoHasStartedIt() throws Exception {
        try (Application application = start(Expenses.class, PrincipalTest.Server.class)) {
            Callable<String> submit = () -> application.bean(Expenses.class).submit("1");
            String ofAnn = asUser("ann", submit);
            application.bean(PrincipalTest.Server.class).is("bob");
            AtomicReference<ThreadContextSnapshot> job = new AtomicReference<>();
            asUser("bob", () -> {
                new Batch(job).start();
                return job;
            });

            assertThat(in(job.get(), submit)).isEqualTo(ofAnn);
            application.bean(PrincipalTest.Server.class).is("the role of @RunAs");
            assertNotAllowed(() -> in(job.get(), submit));
        }
    }

    private record Batch(AtomicReference<ThreadContextSnapshot> context) implements JobOperator {
        @Override
        public void start() {
            context.set(Api.CONCURRENCY.capture());
        }
    }

    @Test
    void serializedContext_containsNoToken() throws Exception {
        try (Application application = start(Expenses.class)) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(send(application, new Token("secret", false), Api.CONCURRENCY::capture));
            }

            assertThat(bytes.toString(StandardCharsets.ISO_8859_1)).doesNotContain("secret");
        }
    }

    private static Application start(Class<?>... beans) {
        return Application.start(Map.of("idempotent.store", "memory"), beans);
    }

    private static <T> T in(ThreadContextSnapshot snapshot, Callable<T> task) throws Exception {
        ThreadContextRestorer context = snapshot.begin();
        try {
            return task.call();
        } finally {
            context.endContext();
        }
    }

    private static <T> T send(Application application, RequestSender sender, Callable<T> call) throws Exception {
        RequestContextController scope = application.bean(RequestContextController.class);
        scope.activate();
        try {
            return application.bean(HttpBridge.class).callAs(sender, call);
        } finally {
            scope.deactivate();
        }
    }

    private static void assertNotAllowed(ThrowingCallable call) {
        assertThatThrownBy(call).hasFieldOrPropertyWithValue("refusal", Refusal.NOT_ALLOWED);
    }
}
