// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.existing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.scenarios.added.Fees;
import io.idempotent.it.scenarios.existing.Members;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.GlassFishServer;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.KeptServer;
import io.idempotent.it.server.OpenLibertyServer;
import io.idempotent.it.server.PayaraMicroServer;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.it.server.WildFlyServer;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

/** An application gives the same responses alone, with the library, and with Redisson as the guide adds it. */
@Tag("slow")
class ExistingApplicationIT {
    private static final String READY = "api/members";

    @AutoClose
    private final RedisProcess redis = RedisProcess.started();

    private final OwnProviders providers = new OwnProviders();

    /** Each WAR has its own tables in the server's default database. */
    static WebArchive war(String name, Libraries libraries, String... settings) {
        return TestArchives.war(
                libraries,
                "idempotent.datasource=java:comp/DefaultDataSource",
                "idempotent.sql.table-prefix=" + name.toLowerCase(Locale.ROOT) + "_",
                String.join("\n", settings));
    }

    private Deployment withRedisson(String name, String webXml) {
        return withRedisson(name, webXml, Members.class, READY);
    }

    private Deployment withRedisson(String name, String webXml, Class<?> resource, String readyPath) {
        // All of Redisson's dependencies are added, because any of them could change the server's providers.
        WebArchive war = war(
                name,
                Libraries.ofSample(".*"),
                "idempotent.redis.address=" + redis.address(),
                "idempotent.redis.timeout=5s");
        return Deployment.of(name, war.addClasses(resource, Fees.class).setWebXML(new StringAsset(webXml)), readyPath);
    }

    @Test
    void payara() {
        LiveInstances instances = new LiveInstances();
        try (ServerUnderTest server = new PayaraMicroServer("Payara existing")) {
            assertAll(() -> startAndCompare(server, instances.war), () -> instances.assertOn(server));
        }
    }

    @Test
    void payara_namesTheUndeclaredFiltersOfEachApplicationAtStartup() {
        WebArchive war = war("filters", Libraries.own()).addClasses(Cards.class, UndeclaredFilters.class);
        try (ServerUnderTest server = KeptServer.payara()) {
            server.start(Map.of(), List.of(Deployment.of("filters", war, "api/cards")));

            assertThat(server.log())
                    .contains("UndeclaredFilters.PublicHeader is not declared repeatable")
                    .contains("UndeclaredFilters.InternalHeader is not declared repeatable");
        }
    }

    @Test
    void wildFly() throws IOException {
        String webXml = Applications.webXmlOfTheGuide();
        Deployment wantsJackson = withRedisson("jackson", webXml.replace("false", "true"));
        Deployment undecided = withRedisson(
                "undecided",
                webXml.replaceAll("<!--.*-->", "").replaceAll("(?s)<context-param>.*</context-param>", "<!-- $0 -->"));
        try (WildFlyServer server = new WildFlyServer("WildFly existing", "wildfly")) {
            startAndCompare(server, wantsJackson);

            assertThat(new Http(server.address(wantsJackson)).get("members")).contains("passwordHash");
            server.assertRejects(undecided.war(), "IDEMPOTENT-790");
        }
    }

    @Test
    void wildFly_withoutTheHttpModule_alsoRejectsTheSwitch() throws IOException {
        Libraries withRedisson = Libraries.ofSample("(?!idempotent-jaxrs).*");
        WebArchive war = war("core", withRedisson, "idempotent.redis.address=" + redis.address());
        try (WildFlyServer server = new WildFlyServer("WildFly core", "wildfly")) {
            server.start(
                    Map.of(),
                    List.of(Deployment.of(
                            "alone", ShrinkWrap.create(WebArchive.class).addClass(Members.class), READY)));

            server.assertRejects(
                    Deployment.of("core", war.addClass(Members.class), READY).war(), "IDEMPOTENT-790");
        }
    }

    @Test
    void wildFly_applicationWithJackson_needsTheValueTrue() {
        String webXml = Applications.webXmlOfTheGuide();
        String ready = "api/users";
        Deployment alone =
                Deployment.of("alone", ShrinkWrap.create(WebArchive.class).addClass(JacksonUsers.class), ready);
        Deployment right = withRedisson("right", webXml.replace(">false<", ">true<"), JacksonUsers.class, ready);
        Deployment wrong = withRedisson("wrong", webXml, JacksonUsers.class, ready);
        try (ServerUnderTest server = KeptServer.wildFly()) {
            server.start(Map.of(), List.of(alone, right, wrong));

            for (Deployment war : List.of(alone, right)) {
                Http http = new Http(server.address(war));
                assertThat(http.get("users")).isEqualTo("{\"name\":\"ann\",\"nickname\":null}");
                assertThat(http.json("POST", "users", "{\"unknown\":1}").statusCode())
                        .isEqualTo(400);
                assertThat(http.json("POST", "users", "{").statusCode()).isEqualTo(400);
            }
            assertThat(new Http(server.address(wrong)).get("users"))
                    .isEqualTo("{\"name\":\"ann\",\"passwordHash\":\"x1\"}");
            assertThat(server.log()).doesNotContain("IDEMPOTENT-790");
        }
    }

    @Test
    @Tag("nightly")
    void openLiberty() {
        try (ServerUnderTest server = new OpenLibertyServer("Open Liberty existing")) {
            startAndCompare(server);
        }
    }

    @Test
    @Tag("nightly")
    void glassFish() {
        try (ServerUnderTest server = new GlassFishServer("GlassFish existing")) {
            server.start(Map.of(), providers.wars);
            providers.assertOn(server);
        }
    }

    @Test
    void quarkus() {
        try (ServerUnderTest alone = new QuarkusServer("Quarkus existing", "existing");
                ServerUnderTest withLibrary = new QuarkusServer("Quarkus library", "existing-with-library");
                ServerUnderTest withRedisson = new QuarkusServer("Quarkus Redisson", "existing-with-redisson")) {
            Deployment program = new Deployment("", Path.of(""), READY);
            List<ServerUnderTest> servers = List.of(alone, withLibrary, withRedisson);
            servers.forEach(server -> server.start(Map.of("TEST_REDIS", redis.address()), List.of(program)));
            assertSameResponses(servers.stream()
                    .map(server -> new Http(server.address(program)))
                    .toList());
        }
    }

    private void startAndCompare(ServerUnderTest server, Deployment... further) {
        List<Deployment> steps = List.of(
                Deployment.of("alone", ShrinkWrap.create(WebArchive.class).addClass(Members.class), READY),
                Deployment.of("library", war("library", Libraries.own()).addClasses(Members.class, Fees.class), READY),
                withRedisson("redisson", Applications.webXmlOfTheGuide()));
        server.start(
                Map.of(),
                Stream.of(steps, providers.wars, List.of(further))
                        .flatMap(List::stream)
                        .toList());
        assertAll(
                () -> assertSameResponses(
                        steps.stream().map(war -> new Http(server.address(war))).toList()),
                () -> providers.assertOn(server),
                () -> assertThat(server.log().lines())
                        .filteredOn(line -> line.contains("IDEMPOTENT-790"))
                        .isEmpty());
    }

    /** The first application is the one without the library, and the last one has Redisson. */
    private void assertSameResponses(List<Http> applications) {
        List<String> expected = responses(applications.get(0));
        assertThat(expected).map(response -> response.substring(0, 3)).containsExactly("200", "404", "200", "400");
        assertThat(expected.get(0)).endsWith("{\"name\":\"ann\",\"since\":\"2026-01-02\"}");
        for (Http http : applications.subList(1, applications.size())) {
            assertThat(responses(http)).isEqualTo(expected);
            assertThat(fee(http, "first-fee")).isEqualTo(fee(http, "first-fee")).isNotEqualTo(fee(http, "second-fee"));
        }
        assertThat(redis.scriptCalls()).isPositive();
    }

    private static String fee(Http http, String key) {
        return Http.text(http.keyed(
                "fees",
                UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).toString(),
                ""));
    }

    private static List<String> responses(Http http) {
        return Stream.of(
                        http.json("GET", "members", ""),
                        http.json("GET", "members/missing", ""),
                        http.json("POST", "members", "{\"name\":\"bob\",\"since\":\"2020-05-06\",\"unknown\":1}"),
                        http.json("POST", "members", "{\"name\":\"\"}"))
                .map(response -> response.statusCode() + " "
                        + response.headers().allValues("Content-Type") + " " + Http.text(response))
                .toList();
    }
}
