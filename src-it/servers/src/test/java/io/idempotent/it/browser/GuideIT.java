// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.browser;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.idempotent.it.EmptyDirectory;
import io.idempotent.it.PayaraMicro;
import io.idempotent.it.server.Http;
import io.idempotent.testing.Jars;
import io.idempotent.testing.Loopback;
import io.idempotent.testing.Page;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Builds the guide's application from its pages, and follows them on Payara Micro with PostgreSQL and Redis. */
@Tag("slow")
class GuideIT extends WithBrowser {
    /** A busy machine must not make Redis count as down. */
    private static final Map<String, String> TIMEOUTS =
            Map.of("IDEMPOTENT_REDIS_TIMEOUT", "PT5S", "IDEMPOTENT_REDIS_MAX_DURABLE_TIMEOUT", "PT5S");

    private final Path payara = Path.of(System.getProperty("payara.jar")).toAbsolutePath();
    private final Path project = EmptyDirectory.at(payara.resolveSibling("guide"));

    @Test
    void firstMethod_startsWithoutAWarning_andReplaysAfterARestart() throws Exception {
        Page first = Page.of("start/first-method.md");
        Path war = war(Libraries.own(), UnaryOperator.identity(), first);
        Files.writeString(project.resolve("h2.txt"), first.blocks("text").get(0));

        for (boolean isRestart : List.of(false, true)) {
            // Without the option --rootDir, Payara Micro begins with an empty directory at each start.
            EmptyDirectory.at(project.resolve("root"));
            try (PayaraMicro server =
                    PayaraMicro.start(payara, war, project, "ledger/none", Map.of(), options(first))) {
                assertStartedWithoutAWarning();
                Http http = new Http(server.address());
                assertThat(http.get("/ledger/bob").strip()).isEqualTo(isRestart ? "1" : "0");
                first.play(command -> onServer(command, server));
            }
        }
    }

    @Test
    void formWithAToken_placesEachOrderOnce_withRedisAndAfterItsLoss() throws Exception {
        Page tokens = Page.of("tasks/browser.md");
        Page addingRedis = Page.of("operations/redis.md");
        int postgresPort = createDatabase(addingRedis);
        try (RedisProcess redis = RedisProcess.started();
                PayaraMicro server = PayaraMicro.start(
                        payara,
                        war(
                                Libraries.ownAndRedisson(),
                                settings -> settings.replace("6379", String.valueOf(redis.port())),
                                Page.of("start/first-method.md"),
                                Page.snippet("tutorial/OrderResource"),
                                Page.ofSettings(addingRedis.blocks("properties").get(0))),
                        project,
                        "ledger/none",
                        TIMEOUTS,
                        serverOptions(addingRedis, postgresPort))) {
            assertStartedWithoutAWarning();
            tokens.play(command -> onTestServers(command, server, redis));
            assertThat(redis.keys("idempotent:*")).isNotEmpty();

            addingRedis.play(command -> onTestServers(command, server, redis));
            assertThatThrownBy(() -> redis.command("PING")).isInstanceOf(UncheckedIOException.class);

            browser.open(server.address().resolve("orders"), "document.querySelector('form')?.onsubmit");
            browser.value("window.form = document.forms[0]; form.article.value = 'coffee'; form.amount.value = 5");
            browser.value("form.querySelector('button').click(); form.querySelector('button').click()");
            browser.await("document.querySelector('output').value.startsWith('Ordered: coffee')");
        }
        assertThat(orders(postgresPort)).containsExactlyInAnyOrder("tea", "milk", "coffee");
    }

    private void assertStartedWithoutAWarning() {
        assertThat(project.resolve("payara.log"))
                .content(StandardCharsets.ISO_8859_1)
                .contains("Stores:")
                .doesNotContain("IDEMPOTENT-");
    }

    private static String onServer(String command, PayaraMicro server) {
        return command.replaceAll("localhost:8080(/shop)?", server.address().getAuthority());
    }

    /** The build has no {@code redis-cli}, so the shell sends that program's command itself. */
    private static String onTestServers(String command, PayaraMicro server, RedisProcess redis) {
        return onServer(command, server)
                .replaceAll(
                        "^redis-cli (.*)", "{ echo $1 >&0; cat; } <>/dev/tcp/" + Loopback.HOST + "/" + redis.port());
    }

    /** Runs the page's SQL, and returns the port of PostgreSQL. */
    private static int createDatabase(Page page) throws SQLException {
        String url = TestDatabase.POSTGRESQL.newUrl();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String sql : page.blocks("sql").get(0).lines().toList()) {
                statement.execute(sql);
            }
        }
        return URI.create(url.substring("jdbc:".length())).getPort();
    }

    /** Returns the options that the page adds to Payara's command line, and writes the files that they name. */
    private List<String> serverOptions(Page page, int postgresPort) throws IOException {
        Files.writeString(
                project.resolve("postgresql.txt"),
                page.blocks("text").get(0).replace("5432", String.valueOf(postgresPort)));
        Files.copy(
                Jars.jarOf(org.postgresql.Driver.class),
                Files.createDirectory(project.resolve("target")).resolve("postgresql.jar"));
        return options(page);
    }

    private static List<String> options(Page page) {
        String options = page.blocks("sh").get(0).replaceAll("(?s).*--nohazelcast (.*) --deploy.*", "$1");
        return List.of(options.split(" "));
    }

    private Path war(Libraries libraries, UnaryOperator<String> edit, Page... pages) throws IOException {
        String settings = edit.apply(String.join("", blocks("properties", pages)));
        WebArchive war = libraries
                .addTo(ShrinkWrap.create(WebArchive.class))
                .addAsResource(new StringAsset(settings), TestArchives.SETTINGS)
                .addAsResource(new StringAsset(Page.source("docs/snippets/tutorial/order.html")), "order.html");
        List<String> sources = new ArrayList<>(blocks("java", pages));
        sources.addAll(blocks("java", Page.snippet("tutorial/Ledger"), Page.snippet("tutorial/LedgerResource")));
        compile(sources).forEach(type -> war.addAsResource(type.toFile(), "shop/" + type.getFileName()));
        return TestArchives.write(war, project.resolve("shop.war"));
    }

    /** Unlike {@link Page#compiled}, this leaves the ledger's lookup of its datasource as the page has it. */
    private List<Path> compile(List<String> sources) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String source : sources) {
            String name = source.replaceAll("(?s).*\npublic class (\\w+).*", "$1.java");
            files.add(Files.writeString(project.resolve(name), source));
        }
        Page.compile(project, files);
        try (Stream<Path> classes = Files.list(project.resolve("shop"))) {
            return classes.toList();
        }
    }

    private static List<String> blocks(String language, Page... pages) {
        return Stream.of(pages).flatMap(page -> page.blocks(language).stream()).toList();
    }

    private static List<String> orders(int postgresPort) throws SQLException {
        String url = "jdbc:postgresql://" + Loopback.HOST + ":" + postgresPort + "/shop";
        List<String> orders = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url, "shop", "secret");
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT order_no FROM ledger")) {
            while (rows.next()) {
                orders.add(rows.getString(1));
            }
        }
        return orders;
    }
}
