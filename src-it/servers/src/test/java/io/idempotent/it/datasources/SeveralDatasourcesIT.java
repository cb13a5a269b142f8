// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.datasources;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import io.idempotent.it.scenarios.lending.Lending;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.PayaraMicroServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.it.server.WildFlyServer;
import io.idempotent.testing.BrokenCommits;
import io.idempotent.testing.ConcurrentCalls;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.FaultProxy;
import io.idempotent.testing.TestDatabase;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * {@link Lending} on two pools without XA: {@code books} on MariaDB, and {@code loans} on PostgreSQL. The first node
 * gets concurrent duplicates, and is killed during a call in each database. The second node gets the retries.
 */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class SeveralDatasourcesIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Deployment PROGRAM = new Deployment("", Path.of(""), "api/stores");
    private static final String WEB_XML = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <resource-ref>
                <res-ref-name>java:app/jdbc/fines</res-ref-name>
                <res-type>javax.sql.DataSource</res-type>
                <res-auth>Container</res-auth>
                <lookup-name>%s</lookup-name>
              </resource-ref>
            </web-app>
            """;

    private final Pool books = pool("books", TestDatabase.MARIADB);
    private final Pool loans = pool("loans", TestDatabase.POSTGRESQL);

    /** The lease never expires by itself, so that a busy machine changes nothing. */
    private final Map<String, String> environment = new HashMap<>(Map.of(
            "IDEMPOTENT_LEASE", "1h",
            "IDEMPOTENT_HTTP_ALLOW_ANONYMOUS", "true"));

    private static Pool pool(String name, TestDatabase database) {
        Pool pool = new Pool(name, Pool.of(database, false, true).url(), false, true);
        execute(pool, "CREATE TABLE entry(id VARCHAR(60))");
        return pool;
    }

    @Test
    void quarkus() throws Exception {
        play(node -> quarkusWith(node, TestDatabase.MARIADB.newUrl()), PROGRAM, Map.of("books", books, "loans", loans));
    }

    @Test
    void quarkus_reportsALostXaCommitAsASuccess_unlessTheMethodIsIdempotent() throws Exception {
        BrokenCommits commits = new BrokenCommits();
        Pool archive = pool("archive", TestDatabase.MARIADB);
        try (FaultProxy proxy = FaultProxy.before(archive.url(), commits);
                ServerProcess server = quarkusWith("XA", proxy.url(archive.url()))) {
            Http http = start(server, PROGRAM);
            commits.breakAfter("INSERT INTO entry", BrokenCommits.Loss.COMMIT);
            assertThat(http.keyed("archive", "a", "a").statusCode()).isEqualTo(503);
            assertThat(entries(archive, "a")).isZero();
            assertThat(succeeded(http, "archive", "a")).isEqualTo(succeeded(http, "archive", "a"));
            assertThat(entries(archive, "a")).isOne();

            commits.breakAfter("INSERT INTO entry", BrokenCommits.Loss.COMMIT);
            succeeded(http, "archive/plain", "b");
            assertThat(entries(archive, "b")).isZero();
        }
    }

    private ServerProcess quarkusWith(String node, String archiveUrl) {
        environment.put("QUARKUS_DATASOURCE_ARCHIVE_JDBC_URL", archiveUrl.replace("jdbc:mysql:", "jdbc:mariadb:"));
        environment.put("QUARKUS_DATASOURCE_BOOKS_JDBC_URL", books.url().replace("jdbc:mysql:", "jdbc:mariadb:"));
        // The archive has an XA pool, which can lose a commit.
        environment.put("IDEMPOTENT_SUPPRESS_CHECKS", "*:760");
        environment.put("QUARKUS_DATASOURCE_LOANS_JDBC_URL", loans.url());
        return new QuarkusServer("Quarkus datasources " + node, "datasources");
    }

    @Test
    void payara() throws Exception {
        playWithWar(node -> new PayaraMicroServer("Payara datasources " + node), "jdbc/");
    }

    @Test
    void wildFly() throws Exception {
        playWithWar(node -> new WildFlyServer("WildFly datasources " + node, "wildfly"), "java:/jdbc/");
    }

    private void playWithWar(Function<String, ServerProcess> servers, String prefix) throws Exception {
        environment.put("JNDI_PREFIX", prefix);
        play(servers, war(prefix), Map.of("books", books, "loans", loans, "fines", loans));
    }

    private static Deployment war(String prefix) throws IOException {
        String settings = String.join(
                "\n",
                "idempotent.datasource=" + prefix + "books",
                Lending.Books.class.getName() + "/Idempotent/datasource=" + prefix + "books",
                Lending.InLoans.class.getName() + "/Idempotent/datasource=" + prefix + "loans");
        WebArchive war = TestArchives.war(Libraries.own(), settings)
                .addClasses(Lending.class, Fines.class, Cashier.class)
                .setWebXML(new StringAsset(WEB_XML.formatted(prefix + "loans")));
        return Deployment.of("lending", war, "api/stores");
    }

    /** The map has the path of each endpoint, and the pool that it writes to. */
    private void play(Function<String, ServerProcess> servers, Deployment application, Map<String, Pool> endpoints)
            throws Exception {
        Map<String, String> results = new HashMap<>();
        try (ServerProcess first = servers.apply("first")) {
            Http http = start(first, application);
            for (String path : endpoints.keySet()) {
                results.put(path, concurrentDuplicates(http, path));
                assertThat(entries(endpoints.get(path), path)).as(path).isOne();
            }
            assertThat(count(books, "idempotency_reservation")).isOne();
            assertThat(count(loans, "idempotency_reservation")).isEqualTo(endpoints.size() - 1);
            assertThat(succeeded(http, "books/nested", "nested")).isEqualTo(succeeded(http, "books/nested", "nested"));
            assertThat(List.of(entries(books, "nested"), entries(loans, "nested")))
                    .containsOnly(1L);
            assertThat(first.log()).doesNotContain("IDEMPOTENT-397");
            secondDatasourceIsExplained(first, http);

            for (String path : endpoints.keySet()) {
                CompletableFuture<HttpResponse<byte[]>> call = http.keyedLater(path, "gated" + path, "gated" + path);
                http.awaitGate("gated" + path, call);
            }
            List<ProcessHandle> processes = first.processes();
            processes.forEach(ProcessHandle::destroyForcibly);
            first.awaitEnd();
        }
        try (ServerProcess second = servers.apply("second")) {
            Http http = start(second, application);
            for (String path : endpoints.keySet()) {
                assertThat(succeeded(http, path, path)).as(path).isEqualTo(results.get(path));
                retryAfterCrash(http, path, endpoints.get(path));
            }
            assertThat(second.log()).doesNotContainPattern("IDEMPOTENT-(216|380|397|623)");
        }
    }

    private Http start(ServerProcess server, Deployment application) {
        server.provide(books);
        server.provide(loans);
        server.start(environment, List.of(application));
        Http http = new Http(server.address(application));
        assertThat(Eventually.becomesTrue(LIMIT, () -> !http.get("stores").contains("DOWN")))
                .as("all datasources are up")
                .isTrue();
        assertThat(http.get("stores")).contains("database=UP", "books=UP", "loans=UP");
        return http;
    }

    /** Sends one call from many threads at once, and returns the one result that they get. */
    private static String concurrentDuplicates(Http http, String path) throws Exception {
        Set<String> results = ConcurrentHashMap.newKeySet();
        ConcurrentCalls.once(6, LIMIT, thread -> {
            HttpResponse<byte[]> response = http.keyed(path, path, path);
            assertThat(response.statusCode()).as(Http.text(response)).isIn(200, 409);
            if (response.statusCode() == 200) {
                results.add(Http.text(response));
            }
        });
        String replayed = succeeded(http, path, path);
        assertThat(results).as(path).containsExactly(replayed);
        return replayed;
    }

    private void secondDatasourceIsExplained(ServerProcess server, Http http) {
        assertThat(List.of(
                        http.call("loans/spanning", Map.of("Content-Type", "text/plain")),
                        http.keyed("loans/library-first", "wrong", "wrong"),
                        http.keyed("loans/library-last", "wrong", "wrong")))
                .extracting(HttpResponse::statusCode)
                .containsOnly(500);
        for (String place : List.of("operation 'spanning'", "operation 'library-first'", "datasource '")) {
            assertThat(Eventually.becomesTrue(LIMIT, () -> server.log().contains("IDEMPOTENT-397 " + place)))
                    .as("397 for " + place)
                    .isTrue();
        }
        assertThat(entries(books, "wrong")).isZero();
    }

    /** The killed call has left its reservation, but not its entry. Once the lease has expired, a retry runs once. */
    private static void retryAfterCrash(Http http, String path, Pool pool) {
        String id = "gated" + path;
        http.openGate(id);
        assertThat(entries(pool, id)).as(id).isZero();
        execute(pool, "UPDATE idempotency_reservation SET lease_until = 0 WHERE state = 'P'");

        assertThat(succeeded(http, path, id)).isEqualTo(succeeded(http, path, id));
        assertThat(entries(pool, id)).as(id).isOne();
    }

    private static String succeeded(Http http, String path, String id) {
        HttpResponse<byte[]> response = http.keyed(path, id, id);
        assertThat(response.statusCode()).as(Http.text(response)).isEqualTo(200);
        return Http.text(response);
    }

    private static long entries(Pool pool, String id) {
        return count(pool, "entry WHERE id = '" + id + "'");
    }

    private static long count(Pool pool, String rows) {
        try (Connection connection = DriverManager.getConnection(pool.url());
                Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery("SELECT COUNT(*) FROM " + rows)) {
            found.next();
            return found.getLong(1);
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static void execute(Pool pool, String sql) {
        try (Connection connection = DriverManager.getConnection(pool.url());
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
