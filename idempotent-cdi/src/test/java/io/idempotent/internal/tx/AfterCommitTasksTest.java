// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tx;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.AfterCommitTasks;
import io.idempotent.internal.cdi.Beans;
import io.idempotent.internal.protocol.Transaction;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.testing.Application;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.environment.se.WeldContainer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The application has no store and no idempotent method. {@code ServerSuite} tests tasks in idempotent methods. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AfterCommitTasksTest {
    private final Application application = Application.start(Map.of());
    private final AfterCommitTasks tasks = application.bean(AfterCommitTasks.class);
    private final TransactionSynchronizationRegistry registry =
            application.bean(TransactionSynchronizationRegistry.class);
    private final List<String> ran = new ArrayList<>();

    @BeforeEach
    void forget() {
        ran.clear();
    }

    @AfterAll
    void stop() {
        application.close();
    }

    private void add(String name) {
        tasks.run(() ->
                ran.add(registry.getTransactionStatus() == Status.STATUS_NO_TRANSACTION ? name : "in a transaction"));
    }

    private void runInTransaction(Consumer<Transaction> work) throws Exception {
        Runnable inside = () -> work.accept(JtaTransaction.in(registry).get().orElseThrow());
        application.bean(ContainerTransactions.class).call(Executors.callable(inside));
    }

    private static void fail() {
        throw new IllegalStateException("on purpose");
    }

    @Test
    void tasks_runInOrderAfterTheCommit_despiteAFailure() throws Exception {
        runInTransaction(transaction -> {
            add("first");
            tasks.run(AfterCommitTasksTest::fail);
            tasks.run(() -> add("nested"));
            add("last");
            assertThat(ran).isEmpty();
        });
        assertThat(ran).containsExactly("first", "nested", "last");
    }

    @Test
    void taskFromACallbackOfTheTransaction_runs() throws Exception {
        runInTransaction(transaction -> transaction.beforeCommit(() -> add("during")));
        runInTransaction(transaction -> transaction.onEnd(end -> add("after")));
        assertThat(ran).containsExactly("during", "after");
    }

    @Test
    void afterARollbackOrAFailedCommit_noTaskRuns() throws Exception {
        runInTransaction(transaction -> {
            add("before the mark");
            transaction.setRollbackOnly();
            add("after the mark");
        });
        assertThatThrownBy(() -> runInTransaction(transaction -> {
                    add("before the commit");
                    transaction.beforeCommit(AfterCommitTasksTest::fail);
                }))
                .hasRootCauseMessage("on purpose");
        assertThat(ran).isEmpty();
    }

    @Test
    void withoutATransaction_aTaskRunsAtOnce() {
        tasks.run(AfterCommitTasksTest::fail);
        add("now");
        assertThat(ran).containsExactly("now");
    }

    @Test
    @Tag("slow")
    void withoutJakartaTransactions_theApplicationStarts_andATaskRunsAtOnce() throws Exception {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.matches(".*(transaction|narayana)[^/]*[.]jar"))
                .collect(Collectors.joining(File.pathSeparator));
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Process process = new ProcessBuilder(
                        java.toString(), "-Didempotent.store=memory", "-cp", classPath, WithoutJta.class.getName())
                .redirectErrorStream(true)
                .start();
        assertThat(process.getInputStream()).asString(StandardCharsets.UTF_8).contains("The task ran. JTA: false");
    }

    static final class WithoutJta {
        private WithoutJta() {}

        public static void main(String[] arguments) {
            boolean hasJta = ServerLookup.hasClass("jakarta.transaction.Status");
            try (WeldContainer container = new Weld()
                    .disableDiscovery()
                    .addBeanClasses(Beans.classes())
                    .initialize()) {
                container
                        .select(AfterCommitTasks.class)
                        .get()
                        .run(() -> System.out.println("The task ran. JTA: " + hasJta));
            }
        }
    }
}
