// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;

import io.idempotent.it.ServerJvm;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.Loopback;

/** GlassFish with a domain of its own, whose default datasource is its own Derby, in the same process instead of on the network. */
public final class GlassFishServer extends DroppingServer {
    private static final String HTTP_PORT = "8080";
    private static final String JMS_PORT = "7676";
    private static final List<String> OTHER_PORTS = List.of("8181", "4848", "3700", "3820", "3920", "8686");

    private static final String POOL = """
            <jdbc-connection-pool name="DerbyPool" datasource-classname="org.apache.derby.jdbc.EmbeddedDataSource" res-type="javax.sql.DataSource">
              <property name="databaseName" value="memory:glassfish"/>
              <property name="connectionAttributes" value=";create=true"/>
            </jdbc-connection-pool>""";

    /** The default JMS host is "localhost", for which GlassFish listens on all addresses. */
    private static final String JMS_SERVICE = """
            <jms-service type="EMBEDDED" default-jms-host="default_JMS_host">
              <jms-host name="default_JMS_host" host="%s" port="${JMS_PROVIDER_PORT}"/>
            </jms-service>""".formatted(Loopback.HOST);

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
        super(name, BuildOutputs.version("glassfish"), Jdk.oldestSupported());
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
        Path home = BuildOutputs.file("glassfish7/glassfish");
        Files.createDirectories(domain().getParent());
        BuildOutputs.copy(home.resolve("domains/domain1"), domain());
        Files.copy(BuildOutputs.file("h2.jar"), domain().resolve("lib/h2.jar")); // for datasources of applications
        for (Path driver : drivers()) {
            Files.copy(driver, domain().resolve("lib").resolve(driver.getFileName()));
        }
        // By default a duplicate of a claim waits a minute. Derby reads this file in the server's working directory.
        Files.writeString(
                domain().resolve("config/derby.properties"),
                "derby.locks.waitTimeout=5\nderby.locks.deadlockTimeout=1\nderby.language.sequence.preallocator=100000\n");
        Path configuration = domain().resolve("config/domain.xml");
        Files.writeString(configuration, withOwnPools(onLoopback(Files.readString(configuration))));
        dropAll(deployments);
        ProcessBuilder program = new ProcessBuilder(
                home.resolve("bin/asadmin").toString(),
                "start-domain",
                "--verbose",
                "--domaindir",
                domain().getParent().toString(),
                "domain1");
        program.environment().put("AS_JAVA", jdk().home().toString());
        return program;
    }

    @Override
    Path drop() {
        return domain().resolve("autodeploy");
    }

    private Path domain() {
        return directory().resolve("domains/domain1");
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

    private String onLoopback(String configuration) {
        String changed = configuration
                .replaceAll("(?s)<jdbc-connection-pool [^>]*name=\"DerbyPool\".*?</jdbc-connection-pool>", POOL)
                .replaceAll("-Xmx\\d+m", String.join("</jvm-options><jvm-options>", ServerJvm.OPTIONS))
                .replace("address=\"0.0.0.0\"", "address=\"" + Loopback.HOST + "\"")
                .replace("<network-listener port", "<network-listener address=\"" + Loopback.HOST + "\" port")
                .replace("port=\"" + HTTP_PORT + '"', "port=\"" + port() + '"')
                // The default of five threads cannot hold all requests of the shutdown test.
                .replaceFirst("<thread-pool name=\"http-thread-pool\"", "$0 max-thread-pool-size=\"20\"")
                .replaceFirst("<config name=\"server-config\">", "$0" + Matcher.quoteReplacement(JMS_SERVICE))
                .replace("telnet.port=6666", "telnet.port=" + Loopback.freePort())
                .replace("value=\"" + JMS_PORT + '"', "value=\"" + Loopback.freePort() + '"');
        for (String other : OTHER_PORTS) {
            changed = changed.replace("port=\"" + other + '"', "port=\"" + Loopback.freePort() + '"');
        }
        return changed;
    }
}
