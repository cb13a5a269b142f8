// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.Idempotent;
import io.idempotent.testing.Jars;
import io.idempotent.testing.Jdk;

/** A JVM that runs the row {@code reserved} on the jar of one release, whenever {@link ReleasesPart} asks for it. */
final class ReleaseProcess implements AutoCloseable {
    enum Command {
        WARM_UP,
        LIBRARY,
        INBOX
    }

    private final Process process;

    /** Starts a JVM with the options and the class path of this one, except for the library's jar. */
    ReleaseProcess(Path jar, String level, String url) throws IOException {
        Path current = Jars.jarOf(Idempotent.class);
        Stream<Path> others = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(entry -> !current.equals(entry));
        String classPath = Stream.concat(Stream.of(jar), others)
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>();
        command.add(Jdk.own().program("java"));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-classpath", classPath, ReleaseProcess.class.getName(), level, url));
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Returns the calls per second of one slice. */
    double run(Command command) throws IOException {
        process.outputWriter().append(command.name()).append('\n').flush();
        String reply = process.inputReader().readLine();
        if (reply == null) {
            throw new IOException("The JVM of a release has ended; see its output above");
        }
        return Double.parseDouble(reply);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    /** Takes the level of the defaults and a JDBC URL, and replies to each command on the standard input. */
    public static void main(String[] arguments) throws Exception {
        PrintStream replies = System.out;
        System.setOut(System.err);
        System.out.println("  " + Jars.jarOf(Idempotent.class));
        try (Scanner commands = new Scanner(System.in, StandardCharsets.UTF_8);
                InboxRows rows = new InboxRows(new DurableApplication(
                        PostgresUnderTest.INBOX_SQL,
                        DatabaseUnderTest.pool(factory -> factory.jdbcUrl(arguments[1])),
                        Map.of("idempotent.defaults", arguments[0]),
                        Workload.ONE_INSERT))) {
            InboxRows.Pair pair = rows.pairs("reserved").get(0);
            while (commands.hasNext()) {
                replies.println(measure(Command.valueOf(commands.next()), pair));
            }
        }
    }

    private static double measure(Command command, InboxRows.Pair pair) throws Exception {
        if (command == Command.WARM_UP) {
            Way.warmUp(List.of(pair.library(), pair.rival()));
            Load halfSecond = Load.of(Selection.callers(), Duration.ofMillis(500));
            Load.untilCompiled(() -> List.of(
                    halfSecond.run(pair.library().work()),
                    halfSecond.run(pair.rival().work())));
        }
        Way way = command == Command.INBOX ? pair.rival() : pair.library();
        return way.measure(pair.ledger()::runs, Load.of(Selection.callers(), Rounds.SLICE))
                .perSecond();
    }
}
