// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.jobs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.it.archive.shop.Shop;
import io.idempotent.it.scenarios.ticks.TickLog;
import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.OpenLibertyServer;
import io.idempotent.it.server.PayaraMicroServer;
import io.idempotent.it.server.Pool;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.it.server.WildFlyServer;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.FaultProxy;
import io.idempotent.testing.Signal;
import io.idempotent.testing.TestDatabase;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.idempotent.it.scenarios.ticks.TickLog.GAP;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Takes the jobs of two nodes through a pause of the server and an outage of PostgreSQL. A node is a Quarkus process, or
 * one of two WARs on a server. Each call is judged by its own times in the {@link TickLog}, so a busy machine only makes
 * fewer calls punctual.
 */
@Tag("slow")
class JobOutagesIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String RESCHEDULE =
            "set configs.config.server-config.ejb-container.ejb-timer-service.property.reschedule-failed-timer=true";
    private static final String WEB_XML = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <data-source>
                <name>java:app/jdbc/shop</name>
                <class-name>%s</class-name>
                <url>%s</url>
                <user>%s</user>
                <password>test</password>
                <isolation-level>TRANSACTION_READ_COMMITTED</isolation-level>
              </data-source>
            </web-app>
            """;

    /** By default, Open Liberty would wait five minutes before it calls a failed timer again. */
    private static final String LIBERTY_XML = """
            <ejbContainer><timerService nonPersistentRetryInterval="9s"/></ejbContainer>
            <featureManager><feature>enterpriseBeansPersistentTimer-4.0</feature></featureManager>
            <databaseStore id="defaultDatabaseStore" dataSourceRef="timers"/>
            <dataSource id="timers" type="javax.sql.XADataSource">
              <jdbcDriver libraryRef="global" javax.sql.XADataSource="org.postgresql.xa.PGXADataSource"/>
              <properties.postgresql URL="%s"/>
            </dataSource>
            """;

    private volatile boolean isDatabaseDown;
    private final String url = TestDatabase.POSTGRESQL.newUrl();
    private final FaultProxy proxy = FaultProxy.before(url, () -> new FaultProxy.Link() {
        @Override
        public byte[] request(InputStream client) throws IOException {
            byte[] request = FaultProxy.chunk(client);
            if (isDatabaseDown) {
                throw new FaultProxy.Reset();
            }
            return request;
        }
    });
    private final List<ServerProcess> servers = new ArrayList<>();

    /** A line of the {@link TickLog}. The next tick was read before the library, and again in the job's method. */
    private record Call(long begin, long end, long next, long nextInMethod) {
        /** Returns when the call was due. WildFly can report a next tick that is a whole interval too late. */
        long due() {
            // Quartz can fire a few milliseconds early.
            return next - (next - begin > GAP + 20 ? 2 * GAP : GAP);
        }
    }

    @AfterEach
    void stop() {
        servers.forEach(ServerProcess::close);
        proxy.close();
        assertThat(log()).as("the warnings that a name is missing").doesNotContain("IDEMPOTENT-451");
    }

    @Test
    void payara() throws Exception {
        playWithEjbs(new PayaraMicroServer("Payara job outages"), Map.of());

        assertThat(log()).contains("IDEMPOTENT-771 operation 'calendar'", "IDEMPOTENT-771 operation 'joining'");
        assertThat(runs("failing"))
                .as("runs of a timer that Payara has deleted")
                .isEmpty();
        assertThat(log().lines().filter(line -> line.contains("EJB5119")))
                .as("the deleted timers: each node's single-action timer and failing job")
                .hasSize(4);
    }

    @Test
    void payaraWithTheManualsProperty_keepsTheTimerOfAFailingJob() throws Exception {
        assertThat(BuildOutputs.program("../../docs/tasks/scheduled-jobs.md"))
                .content()
                .contains(RESCHEDULE);
        deploy(new PayaraMicroServer("Payara failing job", RESCHEDULE), Map.of(), "one");

        await("the job runs after its failures", () -> !runs("failing").isEmpty());
    }

    @Test
    void wildFly() throws Exception {
        playWithEjbs(new WildFlyServer("WildFly job outages", "wildfly"), Map.of());

        assertThat(calls("interval"))
                .as("calls whose next tick WildFly reports too late")
                .anyMatch(call -> call.next() - call.begin() > GAP);
    }

    @Test
    @Tag("nightly")
    void openLiberty() throws Exception {
        Pool timers = Pool.of(TestDatabase.POSTGRESQL, true, true);
        playWithEjbs(
                new OpenLibertyServer("Liberty job outages", LIBERTY_XML.formatted(timers.urlInXml())),
                Map.of("PERSISTENT_TIMER", "true"));

        assertThat(log()).contains("IDEMPOTENT-770 operation 'calendar'");
        assertRejected("persistent");
    }

    @Test
    void quarkus() throws Exception {
        for (String node : List.of("one", "two")) {
            ServerProcess server = new QuarkusServer("Quarkus job outages " + node, "jobs");
            servers.add(server);
            server.start(
                    Map.of("QUARKUS_DATASOURCE_JDBC_URL", proxy.url(url)),
                    List.of(new Deployment("", Path.of(""), "ready")));
            assertThat(server.log()).contains("The event loop is free: true");
        }
        await("the last tick of a calendar runs", () -> !runs("last").isEmpty());
        play(List.of("calendar", "interval", "calendarOnQuartz", "intervalOnQuartz"));

        assertThat(log())
                .containsOnlyOnce("The Uni job runs on the event loop: true")
                .doesNotContain("IDEMPOTENT-661");
    }

    private void playWithEjbs(ServerProcess server, Map<String, String> environment) throws Exception {
        deploy(server, environment, "one", "two");
        await("the failing job has failed", () -> calls("failing").size() >= 4);
        long recovered = play(List.of("calendar", "interval"));

        for (String job : List.of("slow", "joining")) {
            await(job + " runs again", () -> runs(job).stream().anyMatch(run -> run.begin() > recovered));
        }
        assertNoTickRanTwice("slow");
        assertRejected("single");
    }

    /** Returns when the database came back. */
    private long play(List<String> jobs) throws Exception {
        assertPunctualTicksRun(jobs);

        Signal.STOP.sendTo(serverPids());
        try {
            Eventually.pause(Duration.ofMillis(GAP * 9 / 2));
        } finally {
            Signal.CONT.sendTo(serverPids());
        }
        assertPunctualTicksRun(jobs);

        await("the database goes down", this::stopDatabaseBetweenRuns);
        long down = System.currentTimeMillis();
        for (String job : jobs) {
            await(
                    job + " is called twice per node",
                    () -> calls(job).stream()
                                    .filter(call -> call.begin() > down)
                                    .count()
                            >= 4);
        }
        isDatabaseDown = false;
        long recovered = System.currentTimeMillis();
        assertPunctualTicksRun(jobs);

        jobs.forEach(this::assertNoTickRanTwice);
        return recovered;
    }

    /**
     * Waits for the punctual calls of about three ticks. Each must run, or find a run that was active since its tick. An
     * interval timer's call may also find a run of the past interval, because the nodes fire at different times.
     */
    private void assertPunctualTicksRun(List<String> jobs) {
        long since = System.currentTimeMillis();
        for (String job : jobs) {
            await(job + " is called on time", () -> punctualCalls(job, since).size() >= 6);
            long lookBack = job.startsWith("interval") ? GAP : 0;
            for (Call call : punctualCalls(job, since)) {
                // A stalled call is logged only at its end, so it can show later that this call was not undisturbed.
                await(
                        job + " runs for " + call,
                        () -> !punctualCalls(job, since).contains(call)
                                || runs(job).stream()
                                        .anyMatch(run ->
                                                run.begin() <= call.end() && run.end() >= call.due() - lookBack));
            }
        }
    }

    /** Returns the calls that ended well before the next tick, while no call for an earlier tick was active. */
    private List<Call> punctualCalls(String job, long since) {
        List<Call> calls = calls(job);
        return calls.stream()
                .filter(call -> call.due() > since && call.end() - call.due() < GAP * 3 / 4)
                .filter(call -> calls.stream()
                        .noneMatch(other ->
                                other.due() < call.due() && other.end() > call.begin() && other.begin() < call.end()))
                .toList();
    }

    private void assertNoTickRanTwice(String job) {
        List<Call> runs = runs(job);
        // If the reported tick has changed during a call, the log does not show which one the library has read.
        assertThat(runs.stream().filter(run -> run.next() == run.nextInMethod()).map(Call::due))
                .as("the ticks of the runs of %s", job)
                .isNotEmpty()
                .doesNotHaveDuplicates();
        // Interval timers share no ticks, so the runs are counted, too. A series can begin with a late run on each
        // node.
        for (int from = 0; from < runs.size(); from++) {
            for (int to = from + 3; to < runs.size(); to++) {
                assertThat(runs.get(to).end() - runs.get(from).begin())
                        .as("milliseconds for the runs of %s in %s", job, runs.subList(from, to + 1))
                        .isGreaterThanOrEqualTo((to - from - 2) * GAP * 9 / 10);
            }
        }
    }

    /** A server retries a call that has failed, so the single-action timers of two nodes make more than two calls. */
    private void assertRejected(String job) {
        assertThat(runs(job)).as(job).isEmpty();
        assertThat(calls(job)).as(job).hasSizeGreaterThan(2);
        assertThat(log()).contains("IDEMPOTENT-661 operation 'timeout'");
    }

    /**
     * Cuts the nodes off unless a short job holds its key, which would then stay locked beyond the outage. Returns whether
     * the outage has begun.
     */
    private boolean stopDatabaseBetweenRuns() {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("LOCK TABLE idempotency_reservation IN EXCLUSIVE MODE");
            try (ResultSet running = statement.executeQuery(
                    "SELECT 1 FROM idempotency_reservation WHERE state = 'P' AND operation <> 'slow'")) {
                isDatabaseDown = !running.next();
            }
            return isDatabaseDown;
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private long[] serverPids() {
        return servers.stream()
                .flatMap(server -> server.processes().stream())
                .mapToLong(ProcessHandle::pid)
                .toArray();
    }

    private void deploy(ServerProcess server, Map<String, String> environment, String... nodes) throws IOException {
        Pool pool = new Pool("jobs", proxy.url(url), true, false);
        WebArchive war = TestArchives.war(Libraries.core(), "idempotent.datasource=" + server.provide(pool))
                .addClasses(EjbJobs.class, TickLog.class, Shop.class)
                .setManifest(new StringAsset("Manifest-Version: 1.0\nDependencies: deployment."
                        + pool.driver().getFileName() + "\n"))
                .setWebXML(
                        new StringAsset(WEB_XML.formatted(pool.dataSource().getName(), pool.urlInXml(), pool.user())));
        List<Deployment> wars = Stream.of(nodes)
                .map(node -> Deployment.of(node, war, "api/ready"))
                .toList();
        servers.add(server);
        server.start(environment, wars);
    }

    private List<Call> calls(String job) {
        return logged("call " + job);
    }

    private List<Call> runs(String job) {
        return logged("run " + job);
    }

    /** Open Liberty has each line in two logs. */
    private List<Call> logged(String kindAndJob) {
        return Pattern.compile("TICK " + kindAndJob + " (\\d+) (\\d+) (\\d+) (\\d+)\\.")
                .matcher(log())
                .results()
                .map(line -> new Call(
                        Long.parseLong(line.group(1)),
                        Long.parseLong(line.group(2)),
                        Long.parseLong(line.group(3)),
                        Long.parseLong(line.group(4))))
                .distinct()
                .sorted(Comparator.comparingLong(Call::end))
                .toList();
    }

    private String log() {
        return servers.stream().map(ServerProcess::log).collect(Collectors.joining());
    }

    private void await(String what, BooleanSupplier condition) {
        assertThat(Eventually.becomesTrue(LIMIT, condition))
                .withFailMessage(
                        "Expected that %s. The log is in %s",
                        what, servers.get(0).directory())
                .isTrue();
    }
}
