// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.it.ClassArchive;
import io.idempotent.it.PayaraMicro;

/** Payara Micro, which is one jar. */
public final class PayaraMicroServer extends ServerProcess {
    private final List<String> setup;

    /** The {@code asadmin} commands in {@code setup} run before the applications are deployed. */
    public PayaraMicroServer(String name, String... setup) {
        super(name, BuildOutputs.version("payara-micro"));
        this.setup = List.of(setup);
    }

    @Override
    public boolean hasJersey() {
        return true;
    }

    @Override
    Optional<ClassArchive> classArchive() {
        return Optional.of(ClassArchive.of("payara-micro"));
    }

    @Override
    ProcessBuilder program(List<Deployment> deployments) throws IOException {
        List<String> switches = new ArrayList<>(preparePools(this, setup));
        deployments.forEach(one -> switches.addAll(List.of("--deploy", one.war().toString())));
        return new ProcessBuilder(PayaraMicro.command(PayaraMicro.jar(), directory(), port(), switches));
    }

    /** Returns the switches that install a server's drivers, define its pools, and then run further commands. */
    static List<String> preparePools(ServerProcess server, List<String> setup) throws IOException {
        List<String> switches = new ArrayList<>();
        server.drivers().forEach(driver -> switches.addAll(List.of("--addlibs", driver.toString())));
        Stream<String> pools = server.ownPools().stream().flatMap(pool -> commandsFor(pool, server.jndiName(pool)));
        Path commands = Files.write(
                server.directory().resolve("postboot.txt"),
                Stream.concat(pools, setup.stream()).toList());
        switches.addAll(List.of("--postbootcommandfile", commands.toString()));
        return switches;
    }

    /** Returns the {@code asadmin} commands that create a pool. */
    static Stream<String> commandsFor(Pool pool, String jndiName) {
        return Stream.concat(definition(pool, jndiName).lines(), settings(pool));
    }

    private static String definition(Pool pool, String jndiName) {
        return """
                create-jdbc-connection-pool --datasourceclassname %2$s --restype javax.sql.%3$s --steadypoolsize 0 \
                --property user=%4$s:password=test:url=%5$s %1$s
                create-jdbc-resource --connectionpoolid %1$s %6$s""".formatted(
                        pool.name(),
                        pool.dataSource().getName(),
                        pool.isXa() ? "XADataSource" : "DataSource",
                        pool.user(),
                        pool.url().replace(":", "\\:").replace("=", "\\="),
                        jndiName);
    }

    private static Stream<String> settings(Pool pool) {
        return pool.options().stream()
                .flatMap(PayaraMicroServer::attributesOf)
                .map(attribute -> "set resources.jdbc-connection-pool." + pool.name() + "." + attribute);
    }

    private static Stream<String> attributesOf(Pool.Option option) {
        return switch (option) {
            case VALIDATION ->
                Stream.of(
                        "validation-classname=org.glassfish.api.jdbc.validation.JDBC40ConnectionValidation",
                        "connection-validation-method=custom-validation",
                        "is-connection-validation-required=true");
            case READ_COMMITTED -> Stream.of("transaction-isolation-level=read-committed");
            case REPEATABLE_READ -> Stream.empty();
        };
    }
}
