// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.idempotent.it.archive.shop.Charges;
import io.idempotent.it.archive.shop.MigratingListener;
import io.idempotent.it.archive.shop.MigratingSingleton;
import io.idempotent.it.archive.shop.Unused;
import io.idempotent.it.archive.shop.UnusedInAJar;
import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.Deployment;
import io.idempotent.testing.Page;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** What runs on a server during the suite. */
public final class Applications {
    private static final String SCENARIOS_READY = "api/effects/none";
    private static final String SCENARIOS_SETTINGS = """
            idempotent.datasource=java:comp/DefaultDataSource
            # Payara documents only WEB-INF/classes by default, and the scenarios are in a jar.
            mp.openapi.extensions.scan.lib=true
            mp.openapi.scan.packages=io.idempotent
            """;

    private final Deployment scenarios;
    private final Optional<Deployment> sample;
    private final Optional<Deployment> wrongProgram;
    private final List<Deployment> migrating;
    private final List<Deployment> further = new ArrayList<>();

    private Applications(
            Deployment scenarios,
            Optional<Deployment> sample,
            Optional<Deployment> wrongProgram,
            List<Deployment> migrating) {
        this.migrating = migrating;
        this.scenarios = scenarios;
        this.sample = sample;
        this.wrongProgram = wrongProgram;
    }

    /** WARs for a server with everything: the sample as it was built, the scenarios, and a wrong program. */
    public static Applications wars() {
        return new Applications(
                scenarios("scenarios", "scenarios-ee.jar"),
                Optional.of(new Deployment("sample-war", BuildOutputs.file("sample-war.war"), "api/ledger")),
                Optional.of(scenarios("wrong", "scenarios-wrong.jar").refused()),
                withFlyway());
    }

    /** The same with further WARs. */
    public Applications and(Deployment... wars) {
        further.addAll(List.of(wars));
        return this;
    }

    /** One for each value of {@code idempotent.schema}, and last one without EJBs. */
    private static List<Deployment> withFlyway() {
        return List.of(
                new ShopWar("flyway-create", "idempotent.schema=create")
                        .with(MigratingSingleton.class)
                        .write(),
                new ShopWar("flyway-validate", "idempotent.schema=validate")
                        .with(MigratingSingleton.class)
                        .withScriptOfTheLibrary()
                        .write(),
                new ShopWar("flyway-none", "idempotent.schema=none")
                        .with(MigratingSingleton.class)
                        .withScriptOfTheLibrary()
                        .write(),
                new ShopWar("flyway-listener", "idempotent.schema=create")
                        .with(MigratingListener.class, Charges.class, Unused.class)
                        .jar("unused.jar", ShrinkWrap.create(JavaArchive.class).addClass(UnusedInAJar.class))
                        .write());
    }

    /** The scenarios and what needs more than every server has. */
    public static Deployment scenarios(String name, String further) {
        return Deployment.of(
                name,
                scenariosWar(Libraries.ownAndRedisson())
                        .addAsLibrary(BuildOutputs.file(further).toFile()),
                SCENARIOS_READY);
    }

    /** Returns the scenarios with classes of the tests, and the classes that are nested in those. */
    public static Deployment scenariosWith(String name, Class<?>... classes) {
        return Deployment.of(name, scenariosWar(Libraries.ownAndRedisson()).addClasses(classes), SCENARIOS_READY);
    }

    public static String webXmlOfTheGuide() {
        try {
            return Page.of("operations/servers.md").blocks("xml").stream()
                    .filter(block -> block.contains("<web-app"))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static WebArchive scenariosWar(Libraries libraries) {
        return TestArchives.war(libraries, SCENARIOS_SETTINGS)
                .addAsLibrary(BuildOutputs.file("scenarios.jar").toFile())
                .setWebXML(new StringAsset(webXmlOfTheGuide()));
    }

    /** The scenarios alone, in a program that was built with its server. */
    public static Applications program() {
        return new Applications(
                new Deployment("", Path.of(""), SCENARIOS_READY), Optional.empty(), Optional.empty(), List.of());
    }

    public List<Deployment> all() {
        List<Deployment> all = new ArrayList<>();
        wrongProgram.ifPresent(all::add);
        sample.ifPresent(all::add);
        all.addAll(further);
        all.addAll(migrating);
        all.add(scenarios);
        return all;
    }

    public Deployment scenarios() {
        return scenarios;
    }

    /** Those that run Flyway at startup; none in a program. */
    public List<Deployment> migrating() {
        return migrating;
    }

    public Deployment sample() {
        return sample.orElseThrow();
    }

    public boolean hasSample() {
        return sample.isPresent();
    }

    public Deployment wrongProgram() {
        return wrongProgram.orElseThrow();
    }

    public boolean hasWrongProgram() {
        return wrongProgram.isPresent();
    }

    public boolean hasEnterpriseBeans() {
        return sample.isPresent();
    }
}
