// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import jakarta.batch.api.Batchlet;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.inject.Inject;
import jakarta.interceptor.InterceptorBinding;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.idempotent.internal.check.Components;
import io.idempotent.internal.check.InterceptionCheck;
import io.idempotent.internal.check.ScannedArchive;
import io.idempotent.internal.declaration.Modules;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.jaxrs.internal.platform.EarRoot;
import io.idempotent.testing.Jars;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Annotated classes that CDI does not intercept: the archive shows them. */
class WithoutScopeTest {
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    Path war;

    /** A part of a batch job. */
    public static class Closing implements Batchlet {
        /**
         * Works.
         *
         * @param day the key
         */
        @Idempotent(key = "#{day}", recovery = Recovery.RETRY)
        public void close(String day) {
            // What it does does not matter.
        }
    }

    /** As {@link Closing}, without an idempotent method. */
    public static class Plain implements Batchlet {}

    /** Nothing says that the server makes it. */
    public static class Used {
        /**
         * Works.
         *
         * @param day the key
         */
        @Idempotent(key = "#{day}", recovery = Recovery.RETRY)
        public void close(String day) {
            // What it does does not matter.
        }
    }

    /** The server calls {@code service}, which calls this method on {@code this}. */
    public static class Orders extends HttpServlet {
        private static final long serialVersionUID = 1L;

        @Override
        @Idempotent(key = "#{request.queryString}", recovery = Recovery.RETRY)
        protected void doPost(HttpServletRequest request, HttpServletResponse response) {
            // What it does does not matter.
        }
    }

    /** {@link Orders}, changed as its message says. */
    public static class Delegating extends HttpServlet {
        private static final long serialVersionUID = 1L;

        @Inject
        transient Scoped bean;

        @Override
        protected void doPost(HttpServletRequest request, HttpServletResponse response) {
            bean.close(request.getQueryString());
        }
    }

    /** {@link Closing}, changed as its message says. */
    @Dependent
    public static class Scoped extends Closing {
        @Override
        @Idempotent(name = "scoped", key = "#{day}", recovery = Recovery.RETRY)
        public void close(String day) {
            // What it does does not matter.
        }
    }

    /** As a resource without a scope. */
    @jakarta.ws.rs.Path("days")
    static class CallingItself {
        void closeToday() {
            close("today");
        }

        @Idempotent(key = "#{day}", recovery = Recovery.RETRY)
        void close(String day) {
            // What it does does not matter.
        }

        @Idempotent(key = "#{day}", recovery = Recovery.RETRY)
        static void open(String day) {
            // What it does does not matter.
        }
    }

    /** Its class file does not name the annotation. */
    public static class Inheriting extends Closing {}

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @Idempotent(key = "#{day}", recovery = Recovery.RETRY)
    @interface Daily {}

    /** Nor does this one. */
    public static class Bound implements Batchlet {
        @Daily
        void close(String day) {
            // What it does does not matter.
        }
    }

    interface Repository {
        @Idempotent(key = "#{day}")
        void insert(String day);
    }

    @Test
    void superclassOfABean_isNotRejected() throws IOException {
        assertThat(errors(Set.of(Scoped.class), Scoped.class, Closing.class)).isEmpty();
        assertThat(warnings).isEmpty();
    }

    @Test
    void servlet_mustMoveItsMethodToABean_whichAScopeMakesOfAnotherClass() throws IOException {
        descriptor("WEB-INF/web.xml", "<servlet-class>" + Orders.class.getName() + "</servlet-class>");

        assertThat(errors(Set.of(Scoped.class), Orders.class, Delegating.class, Scoped.class))
                .singleElement()
                .asString()
                .startsWith("IDEMPOTENT-165 " + Orders.class.getName())
                .endsWith("move them to a bean that the servlet injects");
        assertThat(warnings).isEmpty();
    }

    @Test
    void ownCall_andStaticMethod_ofAResource_areRejected() throws IOException {
        assertThat(errors(Set.of(), CallingItself.class))
                .anyMatch(problem -> problem.startsWith("IDEMPOTENT-151 " + CallingItself.class.getName() + "#close"))
                .anyMatch(problem -> problem.startsWith("IDEMPOTENT-106 " + CallingItself.class.getName() + "#open"));
    }

    @ParameterizedTest
    @ValueSource(classes = {Closing.class, Inheriting.class, Bound.class})
    void partOfABatchJob_isRejected_unlessItIsABean(Class<?> batchlet) throws IOException {
        descriptor("WEB-INF/classes/META-INF/batch-jobs/day.xml", "<batchlet ref='" + batchlet.getName() + "'/>");
        Class<?>[] all = {Closing.class, Inheriting.class, Bound.class, Daily.class, Plain.class};

        assertThat(errors(Set.of(), all))
                .containsExactly("IDEMPOTENT-165 " + batchlet.getName()
                        + ": the server instantiates this class itself, and without a scope it is not a CDI bean, so"
                        + " its @Idempotent methods are not intercepted; annotate the class with @Dependent");
        assertThat(errors(Set.of(batchlet), all)).isEmpty();
    }

    @Test
    void classesThatMayBeUnused_areWarnings() throws IOException {
        descriptor("WEB-INF/web.xml", "<web-app><!-- " + Orders.class.getName() + " --></web-app>");

        assertThat(errors(Set.of(), Closing.class, Orders.class, Repository.class, Used.class))
                .isEmpty();
        assertThat(warnings)
                .map(warning -> warning.substring(0, warning.indexOf(':')))
                .containsExactly(
                        "IDEMPOTENT-165 " + Closing.class.getName(),
                        "IDEMPOTENT-165 " + Orders.class.getName(),
                        "IDEMPOTENT-391 " + Repository.class.getName(),
                        "IDEMPOTENT-390 " + Used.class.getName());
    }

    /** The jar is deleted after the first search, so the second one can only succeed if it does not read it again. */
    @Test
    void archive_isReadOnceForTheChecksAndOpenApi_andAgainAfterARedeployment() throws IOException {
        Path jar = writeJar(Used.class);
        try (URLClassLoader first = newWebModule();
                URLClassLoader second = newWebModule()) {
            assertThat(Modules.in(first, new ScannedArchive()::idempotentClasses))
                    .containsExactly(Used.class);
            Files.delete(jar);

            assertThat(errorsIn(first, Set.of())).isEmpty();
            assertThat(warnings).singleElement().asString().startsWith("IDEMPOTENT-390 " + Used.class.getName());
            assertThat(Modules.in(second, new ScannedArchive()::idempotentClasses))
                    .isEmpty();
        }
    }

    @Test
    void damagedJar_isAWarning() throws IOException {
        descriptor("WEB-INF/lib/damaged.jar", "no archive");

        assertThat(errors(Set.of(), Plain.class)).isEmpty();
        assertThat(warnings).singleElement().asString().startsWith("IDEMPOTENT-392 ");
    }

    @Test
    void httpJarWithoutTheCoreJar_isRejected() throws IOException {
        URL[] jars = Stream.of(EarRoot.class, Extension.class).map(Jars::urlOf).toArray(URL[]::new);
        try (URLClassLoader alone = new URLClassLoader(jars, null)) {
            assertThatThrownBy(() -> alone.loadClass(EarRoot.class.getName())
                            .getConstructor()
                            .newInstance())
                    .cause()
                    .hasMessageStartingWith("IDEMPOTENT-393");
        }
    }

    private void descriptor(String path, String content) throws IOException {
        Files.createDirectories(war.resolve(path).getParent());
        Files.writeString(war.resolve(path), content);
    }

    /** Checks a WAR that has some classes in a jar. */
    private List<String> errors(Set<Class<?>> beans, Class<?>... classes) throws IOException {
        writeJar(classes);
        try (URLClassLoader web = newWebModule()) {
            return errorsIn(web, beans);
        }
    }

    private Path writeJar(Class<?>... classes) throws IOException {
        Path jar = Files.createDirectories(war.resolve("WEB-INF/lib")).resolve("jobs.jar");
        try (ZipOutputStream entries = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Class<?> type : classes) {
                String file = type.getName().replace('.', '/') + ".class";
                entries.putNextEntry(new ZipEntry(file));
                try (InputStream content = type.getResourceAsStream('/' + file)) {
                    content.transferTo(entries);
                }
            }
        }
        return jar;
    }

    private URLClassLoader newWebModule() throws IOException {
        URL root =
                Files.createDirectories(war.resolve("WEB-INF/classes")).toUri().toURL();
        return new URLClassLoader(new URL[] {root}, getClass().getClassLoader());
    }

    private List<String> errorsIn(ClassLoader web, Set<Class<?>> beans) {
        Findings findings = new Findings(
                SettingsReader.read(ConfigProvider.getConfig()), warning -> warnings.add(warning.toString()));
        Components components = new Components(Set.of(), beans, Set.of(), Set.of());
        return Modules.in(web, () -> InterceptionCheck.run(components, List.of(), findings)).stream()
                .map(Problem::toString)
                .toList();
    }
}
