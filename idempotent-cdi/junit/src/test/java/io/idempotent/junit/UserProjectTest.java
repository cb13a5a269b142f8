// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.idempotent.testing.Page;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

import static org.assertj.core.api.Assertions.assertThat;

/** Compiles and launches the tests of the guide, and tests with mistakes. */
@Tag("slow")
class UserProjectTest {
    @TempDir
    Path folder;

    @Test
    void guide_passes() throws Exception {
        Page.compiled(
                folder,
                Page.of("guide/first-method.md", "Ledger"),
                Page.of("guide/keys.md", "Payment", "PaymentDesk"),
                Page.of("guide/remote-calls.md"),
                Page.of("guide/testing.md"));

        TestExecutionSummary summary = launch("shop.PaymentDeskTest", "shop.ChargesTest");

        assertThat(summary.getFailures()).extracting(Failure::getException).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name=value            | (settings = "lease")               | @Test void run() {}
            not on the class path | (scripts = "absent.sql")           | @Test void run() {}
            IDEMPOTENT-201        | (settings = "idempotent.lease=30") | @Test void run() {}
            WELD-001408           | () | @jakarta.inject.Inject Runnable absent; @Test void run() {}
            remove the @WeldSetup | () | @WeldSetup Object weld = WeldInitiator.ofTestPackage(); @Test void run() {}
            a transaction open    | () | @Test void run(UserTransaction open) throws Exception { open.begin(); }
            its own container     | @TestInstance(PER_CLASS) | @Nested @IdempotentTest class In { @Test void run() {} }
            """)
    void mistake_isNamed_andSparesTheNextTest(String message, String declaration, String body) throws Exception {
        String source = """
                import static org.junit.jupiter.api.TestInstance.Lifecycle.*;
                import io.idempotent.junit.*;
                import jakarta.transaction.*;
                import org.jboss.weld.junit5.*;
                import org.junit.jupiter.api.*;

                @IdempotentTest %s class Wrong { %s }
                @IdempotentTest class Next { @Test void run() { io.idempotent.testkit.TestRecords.forgetAll(); } }
                """.formatted(declaration, body);
        Page.compile(folder, List.of(Files.writeString(folder.resolve("Wrong.java"), source)));

        TestExecutionSummary summary = launch("Wrong", "Next");

        assertThat(summary.getFailures())
                .extracting(Failure::getException)
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasStackTraceContaining(message));
        assertThat(summary.getTestsSucceededCount()).isOne();
    }

    private TestExecutionSummary launch(String... classes) throws IOException {
        ClassLoader tests = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader project =
                new URLClassLoader(new URL[] {folder.toUri().toURL()}, tests)) {
            Thread.currentThread().setContextClassLoader(project);
            var request = LauncherDiscoveryRequestBuilder.request()
                    .selectors(Stream.of(classes)
                            .map(DiscoverySelectors::selectClass)
                            .toList());
            var config = LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false);
            var listener = new SummaryGeneratingListener();
            LauncherFactory.create(config.build()).execute(request.build(), listener);
            return listener.getSummary();
        } finally {
            Thread.currentThread().setContextClassLoader(tests);
        }
    }
}
