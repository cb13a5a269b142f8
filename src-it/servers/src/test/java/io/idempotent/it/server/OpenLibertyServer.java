// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.it.ServerJvm;
import io.idempotent.it.archive.shop.MigratingListener;

/** Open Liberty with the web profile, MicroProfile Config, OpenAPI 4 and a default datasource, in a user directory of its own. */
public final class OpenLibertyServer extends DroppingServer {
    private static final String SERVER_XML = """
            <server>
              <featureManager>
                <feature>webProfile-10.0</feature>
                <feature>mpConfig-3.1</feature>
                <feature>mpOpenAPI-4.0</feature>
              </featureManager>
              <!-- By default it has two threads per processor, and adds none while the machine is busy. Tests hold more requests. -->
              <executor coreThreads="100"/>
              <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="%d" httpsPort="-1"/>
              <applicationMonitor pollingRate="500ms"/>
              <library id="global">
                %s
              </library>
              <dataSource id="DefaultDataSource" isolationLevel="TRANSACTION_READ_COMMITTED">
                <jdbcDriver libraryRef="global" javax.sql.XADataSource="org.h2.jdbcx.JdbcDataSource"/>
                <properties URL="jdbc:h2:mem:liberty;DB_CLOSE_DELAY=-1" user="sa"/>
              </dataSource>
              %s
            </server>
            """;

    private final String elements;

    /** The elements are added to its {@code server.xml}. */
    public OpenLibertyServer(String name, String... elements) {
        super(name, BuildOutputs.version("openliberty"));
        this.elements = String.join("\n", elements);
    }

    @Override
    ProcessBuilder program(List<Deployment> deployments) throws IOException {
        Files.createDirectories(drop());
        Files.writeString(
                server().resolve("server.xml"), SERVER_XML.formatted(port(), libraries(), definePools() + elements));
        dropAll(deployments);
        ProcessBuilder program =
                new ProcessBuilder(BuildOutputs.file("wlp/bin/server").toString(), "run", "matrix");
        program.environment().put("WLP_USER_DIR", directory().resolve("usr").toString());
        program.environment().put(MigratingListener.RUNS_LATE, "true");
        // The server's caches hold softly what is undeployed, for minutes where memory is plenty.
        program.environment().put("JVM_ARGS", ServerJvm.line() + " -XX:SoftRefLRUPolicyMSPerMB=0");
        return program;
    }

    @Override
    List<Path> logs() {
        return List.of(server().resolve("logs/messages.log"));
    }

    @Override
    Path drop() {
        return server().resolve("dropins");
    }

    private String definePools() {
        return ownPools().stream().map(this::define).collect(Collectors.joining());
    }

    private String define(Pool pool) {
        String type = pool.isXa() ? "javax.sql.XADataSource" : "javax.sql.DataSource";
        String level = pool.options().contains(Pool.Option.REPEATABLE_READ) ? "REPEATABLE_READ" : "READ_COMMITTED";
        return """
                <dataSource jndiName="%s" type="%s" isolationLevel="TRANSACTION_%5$s">
                  <jdbcDriver libraryRef="global" %2$s="%s"/>
                  <properties URL="%s"/>
                </dataSource>
                """.formatted(jndiName(pool), type, pool.dataSource().getName(), pool.urlInXml(), level);
    }

    private String libraries() {
        return Stream.concat(Stream.of(BuildOutputs.file("h2.jar")), drivers().stream())
                .map(jar -> "<file name=\"" + jar + "\"/>")
                .collect(Collectors.joining());
    }

    private Path server() {
        return directory().resolve("usr/servers/matrix");
    }
}
