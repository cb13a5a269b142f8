// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.lite;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.tools.ToolProvider;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.Idempotent;
import io.idempotent.testing.Jars;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/** The same jar on CDI Lite: a good program is built, and deduplicates when it runs; a wrong one is not built. */
@Tag("slow")
class LiteTest {
    private static final Map<String, String> MEMORY = Map.of("idempotent.store", "memory");

    @TempDir
    Path folder;

    @Test
    void goodProgram_isBuiltAndIntercepted() {
        LiteBuild.into(folder, MEMORY, Program.Desk.class, Program.Entrance.class);
        try (LiteApplication application = LiteApplication.start(folder, MEMORY)) {
            assertThat(call(application, "book A-1 5")).isEqualTo("Receipt[number=A-1, amount=5, execution=1]");
            assertThat(call(application, "book A-1 5")).isEqualTo("Receipt[number=A-1, amount=5, execution=1]");
            assertThat(call(application, "book A-1 6")).isEqualTo("KeyReusedException");
            assertThat(call(application, "blank")).isEqualTo("KeyMissingException");
            assertThat(call(application, "book A-2 5")).isEqualTo("Receipt[number=A-2, amount=5, execution=2]");
            assertThat(call(application, "refuse B-1")).isEqualTo("3");
            assertThat(call(application, "refuse B-1")).isEqualTo("AlreadySucceededException");
        }
    }

    /** ArC intercepts a call on {@code this}: each such call is one like all others, and goes through the guard once. */
    @Test
    void callOnThis_isIntercepted() {
        LiteBuild.into(folder, MEMORY, Program.Desk.class, Program.Entrance.class);
        try (LiteApplication application = LiteApplication.start(folder, MEMORY)) {
            assertThat(call(application, "twice A-1 5")).isEqualTo("Receipt[number=A-1, amount=5, execution=1]");
            assertThat(call(application, "book A-2 5")).isEqualTo("Receipt[number=A-2, amount=5, execution=2]");
        }
    }

    /** ArC would run the getter through the interceptors again, if reading the key called it. */
    @Test
    void annotationOnTheClass_interceptsEachCallOnce() {
        LiteBuild.into(folder, MEMORY, Program.WholeDesk.class, Program.WholeEntrance.class);
        try (LiteApplication application = LiteApplication.start(folder, MEMORY)) {
            assertThat(application.call(Program.WholeEntrance.class, "A-1")).isEqualTo("A-1 1");
            assertThat(application.call(Program.WholeEntrance.class, "A-1")).isEqualTo("A-1 1");
            assertThat(application.call(Program.WholeEntrance.class, "A-2")).isEqualTo("A-2 2");
        }
    }

    @Test
    void alternativeThatExtendsItsBean_isIntercepted() {
        LiteBuild.into(folder, MEMORY, Program.OtherDesk.class, Program.Desk.class, Program.Entrance.class);
        try (LiteApplication application = LiteApplication.start(folder, MEMORY)) {
            assertThat(List.of(call(application, "book A-1 5"), call(application, "book A-1 5")))
                    .containsOnly("Receipt[number=A-1, amount=5, execution=1]");
        }
    }

    @Test
    void unusedBeans_areRemoved_unlessTheLibraryLooksThemUp() {
        LiteBuild.into(folder, MEMORY, Program.Desk.class, Program.Tenant.class, Program.Remaining.class);

        try (LiteApplication application = LiteApplication.start(folder, MEMORY)) {
            assertThat(application.call(Program.Remaining.class, "\n").lines())
                    .contains(Program.Tenant.class.getName())
                    .doesNotContain(Program.Desk.class.getName());
        }
    }

    /** The back-off for a failed producer of a Redis client relies on this. */
    @Test
    void instanceOfABean_isSeenWithoutCallingItsProducer() {
        LiteBuild.into(folder, MEMORY, Program.Desk.class, Program.LateClient.class);
        try (LiteApplication application = LiteApplication.start(folder, MEMORY)) {
            assertThat(catchThrowable(() -> application.call(Program.LateClient.class, "use")))
                    .hasMessage("down");
            assertThat(application.call(Program.LateClient.class, "exists")).isEqualTo("false");

            assertThat(application.call(Program.LateClient.class, "use")).isEqualTo("try 2");
            assertThat(application.call(Program.LateClient.class, "exists")).isEqualTo("true");
        }
    }

    private static String call(LiteApplication application, String words) {
        return application.call(Program.Entrance.class, words);
    }

    /** What a build does not know, a start may: an image is built once, and told by its surroundings what to use. */
    @Test
    void storeThatIsNamedOnlyAtTheStart() {
        LiteBuild.into(folder, Map.of(), Program.Desk.class, Program.Entrance.class);
        assertThat(problems(catchThrowable(() -> LiteApplication.start(folder, Map.of()))))
                .singleElement()
                .asString()
                .startsWith("IDEMPOTENT-204 idempotent.datasource: there is no store, and the application declares no");
        try (LiteApplication application = LiteApplication.start(folder, MEMORY)) {
            assertThat(call(application, "book A-1 5")).isEqualTo("Receipt[number=A-1, amount=5, execution=1]");
        }
    }

    @Test
    void wrongPrograms_areNotBuilt_andAllErrorsAreReported() {
        String asynchronous = "the result type java.util.concurrent.Future is asynchronous where only a value can be"
                + " stored: return the value itself, or a CompletionStage or Uni of it, which needs 'recovery' if"
                + " the operation is durable";
        assertThat(problems(catchThrowable(() -> LiteBuild.into(
                        folder,
                        MEMORY,
                        WrongPrograms.Static.class,
                        WrongPrograms.Keys.class,
                        WrongPrograms.Implementing.class,
                        WrongPrograms.Overriding.class,
                        WrongPrograms.Durable.class))))
                .containsExactlyInAnyOrder(
                        problem(
                                106,
                                "Static#settle(String)",
                                "a static method is not intercepted; make it an instance method"),
                        problem(
                                110,
                                "Keys#pay(String)",
                                "no key at all: the method needs the id of the thing that must happen once, such as an"
                                        + " order or an event. Name it in 'key', as in key = \"#{order.id}\", or mark its parameter with @IdempotencyKey. Add a"
                                        + " parameter if none has that id; equal amounts or other content do not make two calls duplicates. If a REST request"
                                        + " calls the method, set type = KeyType.HEADER instead, which takes the client's key"),
                        problem(
                                103,
                                "Keys#settle(String)",
                                "'lease' must be a duration such as 500ms, 30s, 5m, 12h, 7d or PT30S"),
                        problem(
                                110,
                                "Keys#settle(String)",
                                "key \"#{oder}\" names 'oder', which is not a parameter; write \"#{order}\""),
                        problem(111, "Keys#settle(String)", asynchronous),
                        problem(
                                161,
                                "Keys#close(String)",
                                "key \"#order\" takes \"#order\" for plain text, the same for every call: write"
                                        + " \"#{order}\", or #{'#order'} where that text is meant"),
                        problem(
                                108,
                                "Payable#pay(String)",
                                "an annotation on an interface is not seen by every server; put it on the class that"
                                        + " implements it"),
                        problem(
                                116,
                                "Overriding#pay(String)",
                                "overrides an @Idempotent method of " + WrongPrograms.class.getName()
                                        + "$Base and would run without idempotency; annotate it too"),
                        problem(
                                113,
                                "Durable#pay(String)",
                                "a DURABLE operation needs a database, which idempotent.store=memory does not use;"
                                        + " remove that setting or 'durability'"),
                        problem(
                                114,
                                "Durable#pay(String)",
                                "the operation is durable, but the method is not itself transactional, so a crash"
                                        + " leaves its outcome unknown. If one transactional method of another bean"
                                        + " has all its writes, move @Idempotent to that method. Otherwise use"
                                        + " @Transactional(rollbackOn = Exception.class), which delays every commit to the"
                                        + " method's end, so send messages through an outbox;"
                                        + " a constraint violation may then be thrown at the"
                                        + " commit, outside the method's own catch, unless it calls flush(). Or set"
                                        + " 'recovery': RETRY runs the method again, RECONCILE asks your Reconciler"
                                        + " bean. A retry repeats a remote call, even after a rollback, so choose"
                                        + " RECONCILE unless that is harmless"));
    }

    @Test
    void objectsMadeWithNew_andConstantKeys_areNotBuilt() {
        assertThat(problems(catchThrowable(() -> LiteBuild.into(
                        folder,
                        MEMORY,
                        WrongPrograms.Constant.class,
                        WrongPrograms.Making.class,
                        Program.WholeDesk.class))))
                .satisfiesExactlyInAnyOrder(
                        problem -> assertThat(problem)
                                .startsWith("IDEMPOTENT-150 ")
                                .contains("WholeDesk"),
                        problem -> assertThat(problem)
                                .startsWith("IDEMPOTENT-160 ")
                                .contains("Constant#pay"));
    }

    /** But for those that no duplicate gets, whatever they are. */
    @Test
    void resultsThatCouldNotBeReplayed_areNotBuilt() {
        assertThat(problems(catchThrowable(() -> LiteBuild.into(folder, MEMORY, WrongPrograms.Results.class))))
                .hasSize(2)
                .allMatch(problem -> problem.startsWith("IDEMPOTENT-111 "))
                .anyMatch(problem -> problem.contains("#prefixed(String)") && problem.contains("'number'"))
                .anyMatch(problem -> problem.contains("#secretive(String)") && problem.contains("'pin'"));
    }

    /** As where an application has chosen another library for its JSON. */
    @Test
    void applicationWithoutJsonBinding_isNotBuilt() {
        assertThat(problems(catchThrowable(
                        () -> LiteBuild.without(Set.of("jakarta.json."), folder, MEMORY, Program.Desk.class))))
                .singleElement()
                .asString()
                .startsWith("IDEMPOTENT-163 results: they are stored as JSON, but there is no JSON-B implementation")
                .endsWith("add an implementation, such as org.eclipse.yasson:yasson, or a bean of type"
                        + " io.idempotent.spi.ResultCodec");
    }

    @Test
    void classWithoutParameterNames_isNotBuilt(@TempDir Path classes) throws Exception {
        Path source = Files.writeString(
                classes.resolve("Nameless.java"),
                "package io.idempotent.lite; @jakarta.enterprise.context.ApplicationScoped public class Nameless {"
                        + " @io.idempotent.Idempotent(key = \"#{order}\") public void pay(String order) {} }");
        String path = Jars.jarOf(Idempotent.class) + File.pathSeparator + Jars.jarOf(ApplicationScoped.class);
        String[] options = {"-proc:none", "-cp", path, "-d", classes.toString(), source.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, options))
                .isZero();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            Class<?> nameless = loader.loadClass("io.idempotent.lite.Nameless");
            assertThat(problems(catchThrowable(() -> LiteBuild.into(folder, MEMORY, nameless))))
                    .singleElement()
                    .asString()
                    .startsWith("IDEMPOTENT-162 io.idempotent.lite.Nameless: ")
                    .contains("-parameters", "@IdempotencyKey");
        }
    }

    private static List<String> problems(Throwable refusal) {
        assertThat(refusal).isNotNull();
        return String.valueOf(refusal.getMessage())
                .lines()
                .filter(line -> line.contains("IDEMPOTENT-"))
                .map(line -> line.substring(line.indexOf("IDEMPOTENT-")))
                .toList();
    }

    private static String problem(int id, String place, String text) {
        String link = switch (id) {
            case 110 -> ". See docs/reference/annotation.md#keys";
            case 111 -> ". See docs/reference/annotation.md#results";
            case 114 -> ". See docs/messages.md#114";
            default -> "";
        };
        return "IDEMPOTENT-" + id + " " + WrongPrograms.class.getName() + "$" + place + ": " + text + link;
    }
}
