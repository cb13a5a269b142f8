// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.idempotent.it.ServerJvm;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.Loopback;

/** GlassFish Embedded, which is one jar. Its default datasource is its own Derby. */
public final class GlassFishServer extends DroppingServer {
    private static final List<String> IIOP_PORTS = List.of("3700", "3820", "3920");

    /** Without validation, GlassFish hands a broken connection out again and again. */
    private static final String OWN_POOL = """
            <jdbc-resource pool-name="%1$s" jndi-name="%2$s"/>
            <jdbc-connection-pool name="%1$s" datasource-classname="%3$s" res-type="javax.sql.%4$sDataSource" steady-pool-size="0"
                is-connection-validation-required="true" connection-validation-method="auto-commit" %7$s>
              <property name="url" value="%5$s"/>
              <property name="user" value="%6$s"/>
              <property name="password" value="test"/>
            </jdbc-connection-pool>""";

    public GlassFishServer(String name) {
        super(name, BuildOutputs.version("glassfish"));
    }

    @Override
    public Optional<String> openApiPath() {
        return Optional.empty();
    }

    @Override
    public boolean hasJersey() {
        return true;
    }

    @Override
    public boolean closesConnectionsAtSigterm() {
        return true;
    }

    @Override
    ProcessBuilder program(List<Deployment> deployments) throws IOException {
        Path jar = BuildOutputs.file("glassfish-embedded.jar");
        Path libraries = Files.createDirectories(domain().resolve("lib"));
        Files.copy(BuildOutputs.file("h2.jar"), libraries.resolve("h2.jar")); // for datasources of applications
        for (Path driver : drivers()) {
            Files.copy(driver, libraries.resolve(driver.getFileName()));
        }
        Path configuration = Files.writeString(
                Files.createDirectories(domain().resolve("config")).resolve("domain.xml"),
                withOwnPools(onLoopback(readConfiguration(jar))));
        Files.createDirectories(domain().resolve("docroot"));
        Files.createDirectories(drop());
        dropAll(deployments);
        List<String> command = new ArrayList<>(List.of(
                Jdk.own().program("java"),
                // By default a duplicate of a claim waits a minute.
                "-Dderby.locks.waitTimeout=5",
                "-Dderby.locks.deadlockTimeout=1",
                "-Dderby.language.sequence.preallocator=100000",
                "-jar",
                jar.toString(),
                "--instanceRoot=" + domain(),
                "--domainConfigFile=" + configuration,
                "--httpPort=" + port(),
                "--noInfo"));
        command.addAll(1, ServerJvm.OPTIONS);
        return new ProcessBuilder(command);
    }

    /** The jar itself deploys a folder named "autodeploy" only once, and serves a single WAR at the root. */
    @Override
    Path drop() {
        return domain().resolve("autodeploy");
    }

    private Path domain() {
        return directory().resolve("domain");
    }

    private static String readConfiguration(Path jar) throws IOException {
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
            return Files.readString(files.getPath("org/glassfish/embed/domain.xml"));
        }
    }

    private String withOwnPools(String configuration) {
        String changed = configuration;
        for (Pool pool : ownPools()) {
            String definition = OWN_POOL.formatted(
                    pool.name(),
                    jndiName(pool),
                    pool.dataSource().getName(),
                    pool.isXa() ? "XA" : "",
                    pool.urlInXml(),
                    pool.user(),
                    pool.options().contains(Pool.Option.READ_COMMITTED)
                            ? "transaction-isolation-level=\"read-committed\""
                            : "");
            changed = changed.replace("</resources>", definition + "</resources>")
                    .replace("</server>", "<resource-ref ref=\"" + jndiName(pool) + "\"/></server>");
        }
        return changed;
    }

    private static String onLoopback(String configuration) {
        String changed = configuration
                .replace("address=\"0.0.0.0\"", "address=\"" + Loopback.HOST + "\"")
                .replace("<network-listener port", "<network-listener address=\"" + Loopback.HOST + "\" port")
                // The broker would listen on all addresses.
                .replace("<jms-service type=\"EMBEDDED\"", "<jms-service type=\"DISABLED\"")
                .replace("autodeploy-enabled=\"false\"", "autodeploy-enabled=\"true\"")
                // The default of five threads cannot hold all requests of the shutdown test.
                .replaceFirst("<thread-pool name=\"http-thread-pool\"", "$0 max-thread-pool-size=\"20\"");
        for (String other : IIOP_PORTS) {
            changed = changed.replace("port=\"" + other + '"', "port=\"" + Loopback.freePort() + '"');
        }
        return changed;
    }
}
