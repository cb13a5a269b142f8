// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.results;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.util.Nonbinding;
import jakarta.inject.Inject;
import jakarta.interceptor.InterceptorBinding;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.internal.cdi.Discovery;
import io.idempotent.testing.Application;
import io.idempotent.testing.Jars;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Runs the beans of {@code kotlin/Shop.kt}. The profile {@code full} downloads the Kotlin compiler for this test. */
@Tag("slow")
class KotlinTest {
    private static final Path MODULE = Path.of(System.getProperty("basedir", "."));
    private static final Path COMPILER = MODULE.resolve("target/kotlin-compiler");
    private static final Map<String, String> SETTINGS = Map.of("idempotent.datasource", "default");

    private static URLClassLoader withNames;
    private static URLClassLoader withoutNames;

    @BeforeAll
    static void compile(@TempDir Path directory) throws Exception {
        List<URL> jars = new ArrayList<>();
        try (Stream<Path> files = Files.list(COMPILER)) {
            for (Path jar : files.toList()) {
                jars.add(jar.toUri().toURL());
            }
        }
        try (URLClassLoader compiler =
                new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            withNames = compile(compiler, directory.resolve("with"), "-java-parameters");
            withoutNames = compile(compiler, directory.resolve("without"));
        }
    }

    private static URLClassLoader compile(ClassLoader loader, Path classes, String... options) throws Exception {
        String classPath = Stream.of(
                        Idempotent.class,
                        ApplicationScoped.class,
                        Nonbinding.class,
                        Transactional.class,
                        Inject.class,
                        InterceptorBinding.class)
                .map(Jars::jarOf)
                .map(Path::toString)
                .collect(Collectors.joining(
                        File.pathSeparator, COMPILER.resolve("kotlin-stdlib.jar") + File.pathSeparator, ""));
        List<String> arguments = new ArrayList<>(List.of("-no-stdlib", "-no-reflect", "-jvm-target", "17"));
        arguments.addAll(List.of(options));
        arguments.addAll(List.of("-cp", classPath, "-d", classes.toString()));
        arguments.add(MODULE.resolve("src/test/resources/kotlin/Shop.kt").toString());

        Class<?> compiler = loader.loadClass("org.jetbrains.kotlin.cli.jvm.K2JVMCompiler");
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Object exitCode = compiler.getMethod("exec", PrintStream.class, String[].class)
                .invoke(
                        compiler.getConstructor().newInstance(),
                        new PrintStream(output, true, StandardCharsets.UTF_8),
                        arguments.toArray(String[]::new));

        assertThat(exitCode).as(output.toString(StandardCharsets.UTF_8)).hasToString("OK");
        return new URLClassLoader(
                new URL[] {
                    classes.toUri().toURL(),
                    COMPILER.resolve("kotlin-stdlib.jar").toUri().toURL()
                },
                KotlinTest.class.getClassLoader());
    }

    @AfterAll
    static void close() throws IOException {
        for (URLClassLoader loader : new URLClassLoader[] {withNames, withoutNames}) {
            if (loader != null) {
                loader.close();
            }
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void objectsAreReplayedAsThemselves_andSealedDataAndValueClassesAsEquals() throws Exception {
        Class<?> till = withNames.loadClass("shop.Till");
        Function<Object, List<String>> checkout = (Function<Object, List<String>>)
                withNames.loadClass("shop.Checkout").getConstructor().newInstance();

        try (LogBook log = LogBook.open();
                Application application = start(till)) {
            assertThat(checkout.apply(application.bean(till))).isEmpty();
            assertThat(log.warnings()).isEmpty();
        }
    }

    @Test
    void classWithoutParameterNames_isToldKotlinsOption() {
        assertThatThrownBy(() -> deploy(withoutNames, "shop.Till"))
                .hasMessageContainingAll("IDEMPOTENT-162", "-java-parameters", "<javaParameters>true</javaParameters>")
                .hasMessageNotContaining("maven.compiler");
    }

    @Test
    void suspendFunction_andResult_eachGetOnePlainMessage() {
        assertThatThrownBy(() -> deploy(withNames, "shop.Suspending"))
                .hasMessageContainingAll("IDEMPOTENT-118", "suspend")
                .hasMessageNotContaining("IDEMPOTENT-111");
        assertThatThrownBy(() -> deploy(withNames, "shop.Wrapping"))
                .hasMessageContainingAll("IDEMPOTENT-111", "kotlin.Result")
                .hasMessageNotContaining("HashMap");
    }

    private static void deploy(ClassLoader loader, String bean) throws ClassNotFoundException {
        start(loader.loadClass(bean)).close();
    }

    private static Application start(Class<?> bean) {
        return Application.start(SETTINGS, weld -> weld.addBeanClass(bean).addExtension(new Discovery()));
    }
}
