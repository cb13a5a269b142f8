// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.idempotent.it.ServerJvm;
import io.idempotent.testing.Loopback;
import io.idempotent.testing.Page;

/** WildFly's full profile, with a base directory of its own. */
public sealed class WildFlyServer extends DroppingServer permits KeptWildFly {
    private static final String CONFIGURATION = "standalone-full.xml";
    private static final String READ_COMMITTED =
            "<transaction-isolation>TRANSACTION_READ_COMMITTED</transaction-isolation>";

    private final String distribution;
    private boolean hasJakartaSecurity;

    /** The distribution is {@code wildfly} or {@code wildfly-preview}. */
    public WildFlyServer(String name, String distribution) {
        super(name, BuildOutputs.version("wildfly"));
        this.distribution = distribution;
    }

    /** Lets an application's identity store authenticate users whom the server's own realm does not know. */
    public WildFlyServer withJakartaSecurity() {
        hasJakartaSecurity = true;
        return this;
    }

    /** WildFly takes READ COMMITTED in a {@code web.xml} for READ UNCOMMITTED. Without the element, it has the right level. */
    @Override
    void adapt(Path copy) throws IOException {
        try (FileSystem archive = FileSystems.newFileSystem(copy)) {
            Path descriptor = archive.getPath("WEB-INF/web.xml");
            if (Files.exists(descriptor)) {
                String text = Files.readString(descriptor);
                Files.writeString(descriptor, text.replaceAll("<isolation-level>.*</isolation-level>", ""));
            }
        }
    }

    @Override
    ProcessBuilder program(List<Deployment> deployments) throws IOException {
        Path home = BuildOutputs.file(distribution + '-' + BuildOutputs.version("wildfly"));
        BuildOutputs.copy(home.resolve("standalone"), base());
        configure(base().resolve("configuration").resolve(CONFIGURATION));
        for (Path driver : drivers()) {
            Files.copy(driver, drop().resolve(driver.getFileName()));
        }
        dropAll(deployments);
        ProcessBuilder program = new ProcessBuilder(
                home.resolve("bin/standalone.sh").toString(),
                "-c",
                CONFIGURATION,
                "-b",
                Loopback.HOST,
                "-bmanagement",
                Loopback.HOST,
                "-Djboss.server.base.dir=" + base(),
                "-Djboss.http.port=" + port(),
                "-Djboss.https.port=" + Loopback.freePort(),
                "-Djboss.management.http.port=" + Loopback.freePort());
        program.environment().put("JBOSS_HOME", home.toString());
        program.environment()
                .put(
                        "JAVA_OPTS",
                        ServerJvm.line() + " -XX:SoftRefLRUPolicyMSPerMB=0" + " -Djava.net.preferIPv4Stack=true");
        return program;
    }

    @Override
    Path drop() {
        return base().resolve("deployments");
    }

    @Override
    boolean isGone(Deployment deployment) {
        return Files.exists(Path.of(file(deployment) + ".undeployed"));
    }

    @Override
    String jndiName(Pool pool) {
        return "java:/jdbc/" + pool.name();
    }

    final String definition(Pool pool) {
        String template = pool.isXa() ? """
                <xa-datasource jndi-name="%s" pool-name="%s">
                  <xa-datasource-property name="Url">%s</xa-datasource-property>
                  <driver>%s</driver>
                  <xa-datasource-class>%s</xa-datasource-class>
                  %s
                </xa-datasource>""" : """
                <datasource jndi-name="%s" pool-name="%s">
                  <connection-url>%s</connection-url>
                  <driver>%s</driver>
                  %6$s
                </datasource>""";
        return template.formatted(
                jndiName(pool),
                pool.name(),
                pool.urlInXml(),
                pool.driver().getFileName(),
                pool.dataSource().getName(),
                pool.options().contains(Pool.Option.READ_COMMITTED) ? READ_COMMITTED : "");
    }

    private Path base() {
        return directory().resolve("standalone");
    }

    /** Adds the pools and MicroProfile OpenAPI, moves IIOP to a free port, and scans for deployments twice a second. */
    private void configure(Path configuration) throws IOException {
        for (Pool pool : ownPools()) {
            replace(configuration, "<drivers>", definition(pool) + "<drivers>");
        }
        // WildFly Preview has no embedded broker.
        if (Files.readString(configuration).contains("<address-setting ")) {
            replace(configuration, "<address-setting ", documentedRedelivery() + "<address-setting ");
        }
        if (hasJakartaSecurity) {
            // The first of these elements belongs to the EJB container, which has no such attribute.
            String domain = "(?s)(urn:jboss:domain:undertow.*?<application-security-domain name=\"other\")";
            Files.writeString(
                    configuration,
                    Files.readString(configuration).replaceFirst(domain, "$1 integrated-jaspi=\"false\""));
        }
        replace(configuration, "port=\"3528\"", "port=\"" + Loopback.freePort() + '"');
        replace(configuration, "scan-interval=\"5000\"", "scan-interval=\"500\"");
        replace(
                configuration,
                "</extensions>",
                "<extension module=\"org.wildfly.extension.microprofile.openapi-smallrye\"/></extensions>");
        replace(
                configuration,
                "</profile>",
                "<subsystem xmlns=\"urn:wildfly:microprofile-openapi-smallrye:1.0\"/></profile>");
    }

    /** Gives the queue of the manual's listener the attributes that its page names. */
    private static String documentedRedelivery() throws IOException {
        String attributes = Pattern.compile("[a-z-]+-delay=\"\\d+\"")
                .matcher(Page.source("docs/tasks/message-consumer.md"))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining(" "));
        return "<address-setting name=\"jms.queue.transfers\" dead-letter-address=\"jms.queue.DLQ\" " + attributes
                + "/>";
    }

    private static void replace(Path configuration, String old, String replacement) throws IOException {
        String text = Files.readString(configuration);
        if (!text.contains(old)) {
            throw new IllegalStateException("No " + old + " in " + configuration);
        }
        Files.writeString(configuration, text.replace(old, replacement));
    }
}
