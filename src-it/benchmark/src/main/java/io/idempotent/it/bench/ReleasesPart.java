// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;

import io.idempotent.Idempotent;
import io.idempotent.it.bench.ReleaseProcess.Command;
import io.idempotent.testing.DefaultsLevel;
import io.idempotent.testing.Jars;
import io.idempotent.testing.Release;

/** Compares reserved calls on PostgreSQL between releases. They take turns, because separate runs differ too much. */
final class ReleasesPart implements Part {
    private static final int ROUNDS = 200;

    private record Rates(String release, ReleaseProcess process, Series library, Series inbox) {}

    private final List<Rates> releases = new ArrayList<>();

    @Override
    public void run(Setting setting) throws Exception {
        try (PostgresUnderTest server = new PostgresUnderTest()) {
            try {
                start(server, "1.1.0", jarOf("1.1.0"), "1.1");
                start(server, "1.2.0", jarOf("1.2.0"), "1.2");
                start(server, "this release", Jars.jarOf(Idempotent.class), DefaultsLevel.NEWEST);
                measure(setting.length().inProportion(ROUNDS));
            } finally {
                releases.forEach(rates -> rates.process().close());
            }
        }
        Grid ratios = new Grid();
        for (Rates rates : releases) {
            ratios.add(
                    "compared with a complete inbox",
                    rates.release(),
                    rates.library().over(rates.inbox()));
        }
        Rates oldest = releases.get(0);
        for (Rates rates : releases.subList(1, releases.size())) {
            ratios.add(
                    "compared with " + oldest.release(),
                    rates.release(),
                    rates.library().over(oldest.library()));
        }
        ratios.publish(
                setting.report(), "Reserved calls on PostgreSQL by release, with " + Selection.callers() + " callers");
    }

    private static Path jarOf(String release) {
        return Release.named(release).folder().resolve("idempotent-cdi.jar");
    }

    /** Each release creates its own tables, in a database of its own. */
    private void start(PostgresUnderTest server, String release, Path jar, String level) throws Exception {
        String database = server.createDatabase();
        ReleaseProcess process = new ReleaseProcess(jar, level, server.url(server.port(), database));
        releases.add(new Rates(release, process, new Series(new ArrayList<>()), new Series(new ArrayList<>())));
        process.run(Command.WARM_UP);
        server.analyze(database);
    }

    /** The order changes in each round, so that no slice always pays for the deferred work of the same other slice. */
    private void measure(int rounds) throws Exception {
        List<Callable<?>> slices = new ArrayList<>();
        for (Rates rates : releases) {
            slices.add(() -> rates.library().values().add(rates.process().run(Command.LIBRARY)));
            slices.add(() -> rates.inbox().values().add(rates.process().run(Command.INBOX)));
        }
        Random order = new Random(1);
        for (int round = 0; round < rounds; round++) {
            Collections.shuffle(slices, order);
            for (Callable<?> slice : slices) {
                slice.call();
            }
        }
    }
}
