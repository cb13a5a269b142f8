// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.io.File;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.IdempotentForm;
import io.idempotent.Recovery;
import io.idempotent.internal.cdi.Beans;
import io.idempotent.spi.ResultCodec;
import io.idempotent.testing.Application;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.TestDatabase;
import org.h2.jdbcx.JdbcDataSource;
import org.jboss.weld.environment.se.Weld;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** An application carries only the libraries that it needs, and is told of one that is missing. */
@Tag("slow")
class WithoutLibrariesTest {

    @ApplicationScoped
    static class Desk {
        private final AtomicInteger runs = new AtomicInteger();

        @Transactional
        @Idempotent(key = "#{order}")
        public int book(String order) {
            return runs.incrementAndGet();
        }

        @Idempotent(key = "#{order}", recovery = Recovery.RETRY)
        public CompletableFuture<Integer> bookLater(String order) {
            return CompletableFuture.completedFuture(runs.incrementAndGet());
        }
    }

    /** What runs without Redisson on its class path. */
    static final class Program {
        private Program() {}

        public static void main(String... redis) {
            Map<String, String> settings = redis.length == 0
                    ? Map.of("idempotent.datasource", "default")
                    : Map.of("idempotent.datasource", "default", "idempotent.redis.address", redis[0]);
            try (Application application = Application.start(TestDatabase.H2, settings, Desk.class)) {
                Desk desk = application.bean(Desk.class);
                System.out.println("booked " + desk.book("a") + desk.book("a") + desk.book("b"));
                System.out.println("later " + desk.bookLater("a").join()
                        + desk.bookLater("a").join());
                IdempotentForm form = new IdempotentForm();
                form.setHiddenField("first");
                System.out.println("form " + form.getHiddenField());
            }
            System.exit(0);
        }
    }

    record Receipt(String order, List<String> lines) {}

    @ApplicationScoped
    static class ReceiptDesk {
        private final AtomicInteger runs = new AtomicInteger();

        @Idempotent(key = "#{order}")
        public Receipt book(String order) {
            return new Receipt(order + runs.incrementAndGet(), List.of());
        }
    }

    @ApplicationScoped
    static class OwnCodec implements ResultCodec {
        @Override
        public byte[] write(Object result, Type type) {
            return ((Receipt) result).order().getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public Object read(byte[] content, Type type) {
            return new Receipt(new String(content, StandardCharsets.UTF_8), List.of());
        }
    }

    /** What runs without JSON on its class path. */
    static final class WithoutJson {
        private WithoutJson() {}

        public static void main(String... codecs) {
            Class<?>[] beans = codecs.length == 0
                    ? new Class<?>[] {ReceiptDesk.class}
                    : new Class<?>[] {ReceiptDesk.class, OwnCodec.class};
            try (Application application = Application.start(Refusal.MEMORY, beans)) {
                ReceiptDesk desk = application.bean(ReceiptDesk.class);
                System.out.println(
                        "booked " + desk.book("a").order() + desk.book("a").order());
            }
            System.exit(0);
        }
    }

    private static List<String> classPath() {
        String all = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        return List.of(all.split(File.pathSeparator, -1));
    }

    private static String run(Class<?> main, String missing, String... arguments) throws Exception {
        Pattern jars = Pattern.compile("(?:" + missing + ")[^/\\\\]*\\.jar$");
        return run(
                main,
                classPath().stream().filter(jar -> !jars.matcher(jar).find()).toList(),
                arguments);
    }

    private static String run(Class<?> main, List<String> classPath, String... arguments) throws Exception {
        String path = String.join(File.pathSeparator, classPath);
        ProcessBuilder program = new ProcessBuilder(
                Jdk.own().program("java"), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", path, main.getName());
        program.command().addAll(Arrays.asList(arguments));
        Process started = program.redirectErrorStream(true).start();
        return new String(started.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void databaseAlone_deduplicates_withoutAnyOptionalLibrary() throws Exception {
        assertThat(
                        run(
                                Program.class,
                                "redisson|netty|opentelemetry|micrometer|prometheus|microprofile-(health|metrics)|mutiny|vertx|faces"))
                .contains("booked 112", "later 33", "form first");
    }

    @Test
    void redisThatIsConfigured_isMissed() throws Exception {
        assertThat(run(Program.class, "redisson|netty", "redis://127.0.0.1:1"))
                .contains("IDEMPOTENT-207 idempotent.redis: Redisson is not on the class path;")
                .doesNotContain("booked");
    }

    /** The class path with a copy of Redisson that lacks the classes which came with 3.48. */
    private static List<String> withOldRedisson(Path directory) throws Exception {
        List<String> path = new ArrayList<>(classPath());
        String jar = path.stream()
                .filter(entry -> entry.matches(".*redisson-[0-9.]+\\.jar"))
                .findFirst()
                .orElseThrow();
        Path copy = Files.copy(Path.of(jar), directory.resolve("redisson.jar"));
        try (FileSystem entries = FileSystems.newFileSystem(copy)) {
            Files.delete(entries.getPath("org/redisson/config/NameMapper.class"));
        }
        path.set(path.indexOf(jar), copy.toString());
        return path;
    }

    @Test
    void oldRedisson_isIgnoredWithoutRedis_andNamedWithIt(@TempDir Path directory) throws Exception {
        List<String> path = withOldRedisson(directory);

        assertThat(run(Program.class, path)).contains("booked 112");
        assertThat(run(Program.class, path, "redis://127.0.0.1:1"))
                .contains("IDEMPOTENT-241 idempotent.redis: Redisson is too old; upgrade org.redisson:redisson to 4.0")
                .doesNotContain("NoClassDefFoundError");
    }

    @Test
    void jsonBinding_isMissed_whetherItsInterfacesAreThereOrNot() throws Exception {
        for (String missing : List.of("yasson", "yasson|parsson|jakarta\\.json")) {
            String said = run(WithoutJson.class, missing);
            assertThat(said.lines().filter(line -> line.contains("IDEMPOTENT-")).distinct())
                    .as(said)
                    .isNotEmpty()
                    .allMatch(line ->
                            line.contains("IDEMPOTENT-163 results: they are stored as JSON, but there is no JSON-B")
                                    && line.endsWith(
                                            "add an implementation, such as org.eclipse.yasson:yasson, or a bean of type"
                                                    + " io.idempotent.spi.ResultCodec"));
        }
    }

    @Test
    void codecOfTheApplication_needsNoJson() throws Exception {
        assertThat(run(WithoutJson.class, "yasson|parsson|jakarta\\.json", "own"))
                .contains("booked a1a1");
    }

    @Test
    void servletContainer_isToldWhatItLacks() throws Exception {
        assertThat(run(BareContainer.class, "narayana"))
                .contains("IDEMPOTENT-202", "no Jakarta Transactions")
                .doesNotContain("IDEMPOTENT-260");
        assertThat(run(BareContainer.class, "narayana|smallrye-config|microprofile-config"))
                .contains("IDEMPOTENT-523");
    }

    /** It has CDI and an empty database, like Tomcat with Weld. */
    static final class BareContainer {
        @Produces
        static DataSource source() {
            JdbcDataSource source = new JdbcDataSource();
            source.setURL("jdbc:h2:mem:bare");
            return source;
        }

        public static void main(String... none) {
            System.setProperty("idempotent.datasource", "default");
            new Weld()
                    .disableDiscovery()
                    .addBeanClasses(Beans.classes())
                    .addBeanClasses(BareContainer.class, Desk.class)
                    .initialize()
                    .close();
        }
    }
}
