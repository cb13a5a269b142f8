// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing.remedies;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.testing.LogBook;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.remedies.Catalog.Message;
import io.idempotent.testing.remedies.Catalog.Remedy;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

/**
 * Each wrong program of a module's {@link Catalog} gets its message. Changed as the message says, it deploys without any message, two
 * different events both run, and a retry has no second effect.
 * Ordinary programs share two deployments: one for the wrong ones, and one for the fixed ones.
 *
 * <p>To run only the programs of one message, give its number, as in {@code -Dremedies.message=105}.
 */
public abstract class RemediesContract {
    private static final String PREFIX = "IDEMPOTENT-";
    private static final String SELECTION = "remedies.message";
    private static final List<String> IDS = List.of("a", "a", "b");

    /** A running application. */
    public interface Deployment {
        /** Calls a program, and returns the outcome as its directive of that name has it. */
        String call(Program program, Class<?> desk, String id) throws Exception;

        /** Stops it. */
        void stop();
    }

    /** Deploys the classes of the context class loader's archive, or throws what the container throws. */
    protected abstract Deployment deploy(Map<String, String> settings, List<Class<?>> types) throws Exception;

    /** What a deployment showed of one program. */
    private record Observed(List<String> messages, Optional<Throwable> failure, List<Call> calls, int runs) {}

    /** How one call ended, and whether it had an effect. */
    private record Call(String outcome, boolean ran) {}

    @TestFactory
    @Tag("slow")
    Stream<DynamicNode> everyRemedy_works(@TempDir Path folder) throws Exception {
        List<Message> messages = selectMessages();
        List<Program> wrong = programs(messages.stream().map(Message::wrong));
        List<Program> fixed = programs(messages.stream()
                .flatMap(message -> message.remedies().stream())
                .map(Remedy::fixed));
        Archives archives = new Archives(
                folder, Stream.concat(wrong.stream(), fixed.stream()).toList());
        Map<Program, Observed> observed = new HashMap<>();
        try (RedisProcess redis = RedisProcess.started()) {
            Runner runner = new Runner(archives, redis);
            observed.putAll(runner.observeWrong(wrong));
            observed.putAll(runner.observeFixed(fixed));
        }
        return messages.stream()
                .filter(message -> message.wrong() instanceof Program)
                .map(message -> dynamicContainer(message.number() + " " + message.words(), tests(message, observed)));
    }

    private static List<Message> selectMessages() throws IOException {
        List<Message> all =
                Catalog.of(Path.of(System.getProperty("basedir", "."))).messages();
        String number = System.getProperty(SELECTION);
        if (number == null) {
            return all;
        }
        List<Message> selected = all.stream()
                .filter(message -> message.number().equals(number) && message.wrong() instanceof Program)
                .toList();
        assertFalse(selected.isEmpty(), "This module's remedies.txt has no program for the message " + number);
        return selected;
    }

    private static List<Program> programs(Stream<Catalog.Proof> proofs) {
        return proofs.filter(Program.class::isInstance).map(Program.class::cast).toList();
    }

    private static List<DynamicNode> tests(Message message, Map<Program, Observed> observed) {
        List<DynamicNode> tests = new ArrayList<>();
        if (message.wrong() instanceof Program wrong) {
            tests.add(dynamicTest(wrong.name(), () -> assertReported(message, observed.get(wrong))));
        }
        for (Remedy remedy : message.remedies()) {
            if (remedy.fixed() instanceof Program fixed) {
                tests.add(dynamicTest(
                        fixed.name() + " " + remedy.words(), () -> assertWorks(fixed, observed.get(fixed))));
            }
        }
        return tests;
    }

    private static void assertReported(Message message, Observed observed) {
        List<String> words = Stream.concat(
                        Stream.of(PREFIX + message.number(), message.words()),
                        message.remedies().stream().map(Remedy::words))
                .toList();
        assertTrue(
                observed.messages().stream().anyMatch(text -> words.stream().allMatch(text::contains)),
                () -> "No message has " + words + ": " + observed.messages() + "; the deployment threw "
                        + observed.failure());
    }

    private static void assertWorks(Program program, Observed observed) {
        assertEquals(List.of(), observed.messages(), "messages");
        assertEquals(Optional.empty(), observed.failure(), "failure of the deployment");
        if (program.call().isPresent()) {
            String outcome = program.directive("outcome").orElseThrow();
            assertEquals(
                    Collections.nCopies(IDS.size(), outcome),
                    observed.calls().stream().map(Call::outcome).toList(),
                    "outcomes of " + IDS);
            IDS.forEach(id -> assertTrue(observed.calls().get(IDS.indexOf(id)).ran(), "the event " + id + " was lost"));
            assertEquals(
                    Integer.parseInt(program.directive("runs").orElseThrow()), observed.runs(), "effects of " + IDS);
        }
    }

    private final class Runner {
        private final Archives archives;
        private final RedisProcess redis;

        Runner(Archives archives, RedisProcess redis) {
            this.archives = archives;
            this.redis = redis;
        }

        /** A failed deployment reports no warnings, and none of the errors that are found later. Those programs run alone. */
        Map<Program, Observed> observeWrong(List<Program> programs) throws Exception {
            Map<Program, Observed> observed = observeOrdinary(programs);
            observed.values().removeIf(one -> one.messages().isEmpty());
            return withOthers(observed, programs);
        }

        Map<Program, Observed> observeFixed(List<Program> programs) throws Exception {
            return withOthers(observeOrdinary(programs), programs);
        }

        private Map<Program, Observed> observeOrdinary(List<Program> programs) throws Exception {
            List<Program> ordinary =
                    programs.stream().filter(Program::isOrdinary).toList();
            return ordinary.isEmpty() ? new HashMap<>() : observe(ordinary);
        }

        private Map<Program, Observed> withOthers(Map<Program, Observed> observed, List<Program> all) throws Exception {
            for (Program program : all) {
                if (!observed.containsKey(program)) {
                    observed.putAll(observe(List.of(program)));
                }
            }
            return observed;
        }

        private Map<Program, Observed> observe(List<Program> programs)
                throws IOException, ReflectiveOperationException {
            Map<String, String> settings = programs.get(0).settings();
            settings.replaceAll((name, value) -> value.replace("REDIS", redis.address()));
            Archives.Archive archive = archives.of(programs);
            Thread thread = Thread.currentThread();
            ClassLoader own = thread.getContextClassLoader();
            thread.setContextClassLoader(archive.loader());
            try (URLClassLoader loader = archive.loader();
                    LogBook log = LogBook.open()) {
                Map<Program, List<Call>> outcomes = new HashMap<>();
                Optional<Throwable> failure = run(programs, settings, archive, outcomes);
                Map<Program, Observed> observed = new HashMap<>();
                for (Program program : programs) {
                    List<Call> ends = outcomes.getOrDefault(program, List.of());
                    List<String> messages = Stream.of(
                                    log.said().stream(),
                                    failure.map(Runner::trace).stream(),
                                    ends.stream().map(Call::outcome))
                            .flatMap(texts -> texts.flatMap(String::lines))
                            .filter(line -> line.contains(PREFIX))
                            .map(line -> line.substring(line.indexOf(PREFIX)))
                            .filter(line -> programs.size() == 1 || line.contains(program.name() + "."))
                            // The resources of the HTTP module's other tests are beans of each deployment there.
                            .filter(line -> !line.matches(PREFIX + "\\d+ io\\.idempotent\\.jaxrs\\..*"))
                            .distinct()
                            .toList();
                    observed.put(program, new Observed(messages, failure, ends, runs(loader, program)));
                }
                return observed;
            } finally {
                thread.setContextClassLoader(own);
            }
        }

        private Optional<Throwable> run(
                List<Program> programs,
                Map<String, String> settings,
                Archives.Archive archive,
                Map<Program, List<Call>> outcomes) {
            try {
                Deployment deployment = deploy(settings, archive.types());
                try {
                    for (Program program : programs) {
                        Class<?> desk = archive.loader().loadClass(program.name() + ".Desk");
                        List<Call> ends = outcomes.computeIfAbsent(program, absent -> new ArrayList<>());
                        for (String id : program.call().isPresent() ? IDS : List.<String>of()) {
                            int before = runs(archive.loader(), program);
                            String outcome = deployment.call(program, desk, id);
                            ends.add(new Call(outcome, runs(archive.loader(), program) > before));
                        }
                    }
                } finally {
                    deployment.stop();
                }
                return Optional.empty();
            } catch (Exception failure) {
                return Optional.of(failure);
            }
        }

        private static int runs(ClassLoader loader, Program program) throws ReflectiveOperationException {
            return loader.loadClass(program.name() + ".Probe").getField("runs").getInt(null);
        }

        private static String trace(Throwable failure) {
            StringWriter text = new StringWriter();
            failure.printStackTrace(new PrintWriter(text));
            return text.toString();
        }
    }
}
