// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.replay;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.hidden.HiddenFieldCases;
import io.idempotent.it.hidden.HiddenFieldCases.Hider;
import io.idempotent.it.hidden.HiddenFieldCases.Moment;
import io.idempotent.it.hidden.Wire;
import io.idempotent.it.ordinary.OrdinaryCases;
import io.idempotent.it.ordinary.OrdinaryCases.Sent;
import io.idempotent.it.ordinary.OrdinaryFilters;
import io.idempotent.it.ordinary.Purchases;
import io.idempotent.it.ordinary.ResponseKind;
import io.idempotent.it.server.BuildOutputs;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.KeptServer;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.Soak;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the generated tests of ordinary retries and of hidden fields in real servers. */
@Tag("slow")
class OrdinaryRetriesIT {
    /** A soak test runs every case, and other runs take every fifth. */
    private static final int STEP = Soak.length(5, 1);

    /** The second deployment shares only the database with the first, as another node does. */
    @Test
    void payara() {
        Class<?>[] classes = Stream.concat(
                        Stream.of(Purchases.class, OrdinaryFilters.class, ResponseKind.class, XmlNotices.class),
                        Stream.of(ExactReplayIT.listHiringClasses()))
                .toArray(Class<?>[]::new);
        Deployment one = Applications.scenariosWith("retries", classes);
        Deployment other = Applications.scenariosWith("retries-other", classes);
        try (RedisProcess redis = RedisProcess.started();
                ServerUnderTest server = KeptServer.payara()) {
            server.start(environment(redis), List.of(one, other));
            List<Sent> firsts = assertNoBreach(server, one);

            assertThat(firsts)
                    .flatMap(new OrdinaryCases(client(server, other), server::log)::breaches)
                    .isEmpty();
            assertThat(xmlNotice(client(server, one))).contains("<xml>").isEqualTo(xmlNotice(client(server, other)));
            assertThat(OrdinaryCases.xmlCases(STEP))
                    .map(new OrdinaryCases(client(server, one), server::log)::first)
                    .flatMap(new OrdinaryCases(client(server, other), server::log)::breaches)
                    .isEmpty();
            assertThat(HiddenFieldCases.xmlCases(STEP))
                    .flatMap(new HiddenFieldCases(client(server, one))::breaches)
                    .isEmpty();
        }
    }

    /** The second process starts on the database file of the first. */
    @Test
    void quarkus() throws IOException {
        Deployment application = Applications.program().scenarios();
        try (RedisProcess redis = RedisProcess.started()) {
            Map<String, String> environment = environment(redis);
            environment.put(
                    "QUARKUS_DATASOURCE_JDBC_URL",
                    "jdbc:h2:"
                            + BuildOutputs.newDirectory("retries")
                                    .resolve(UUID.randomUUID().toString()) + ";WRITE_DELAY=0");
            List<Sent> firsts;
            try (ServerUnderTest server = new QuarkusServer("Quarkus retries", "jackson")) {
                server.start(environment, List.of(application));
                firsts = new ArrayList<>(assertNoBreach(server, application));
                firsts.addAll(assertNoBreachInXmlOfQuarkus(server, application));
            }
            try (ServerUnderTest server = new QuarkusServer("Quarkus retries other", "jackson")) {
                server.start(environment, List.of(application));

                assertThat(firsts)
                        .flatMap(new OrdinaryCases(client(server, application), server::log)::breaches)
                        .isEmpty();
            }
        }
    }

    /** Quarkus cannot write a list or an array as XML. */
    private static List<Sent> assertNoBreachInXmlOfQuarkus(ServerUnderTest server, Deployment application) {
        Set<ResponseKind> lists = Set.of(ResponseKind.XML_LIST, ResponseKind.XML_EMPTY_LIST, ResponseKind.XML_ARRAY);
        OrdinaryCases cases = new OrdinaryCases(client(server, application), server::log);
        List<Sent> firsts = OrdinaryCases.xmlCases(STEP).stream()
                .filter(one -> !lists.contains(one.kind()))
                .map(cases::first)
                .toList();

        assertThat(firsts).flatMap(cases::breaches).isEmpty();
        assertThat(HiddenFieldCases.xmlCases(STEP))
                .filteredOn(OrdinaryRetriesIT::appliesToQuarkus)
                .flatMap(new HiddenFieldCases(client(server, application))::breaches)
                .isEmpty();
        return firsts;
    }

    /**
     * Quarkus writes no list, and cannot read a {@code JAXBElement} back for another caller. The application also has a
     * filter that reads state, so a {@code Response} with a declared adapter is not complete at the commit.
     */
    private static boolean appliesToQuarkus(HiddenFieldCases.Case one) {
        boolean awaitsResponse = one.hider() == Hider.DECLARED_XML_ADAPTER
                && one.result().equals("response")
                && one.moment() == Moment.AFTER_COMMIT;
        return one.hider() != Hider.XML_ADAPTER_IN_LIST
                && one.hider() != Hider.XML_ADAPTER_IN_ELEMENT
                && !awaitsResponse;
    }

    private static List<Sent> assertNoBreach(ServerUnderTest server, Deployment application) {
        HiddenFieldCases.Client client = client(server, application);
        OrdinaryCases cases = new OrdinaryCases(client, server::log);
        List<Sent> firsts = OrdinaryCases.cases(STEP).stream().map(cases::first).toList();

        assertThat(firsts).flatMap(cases::breaches).isEmpty();
        assertThat(firsts)
                .filteredOn(first -> first.of().sharesKey())
                .flatMap(first -> cases.leaks(first, "bob"))
                .isEmpty();
        assertThat(HiddenFieldCases.cases(STEP))
                .flatMap(new HiddenFieldCases(client)::breaches)
                .isEmpty();
        return firsts;
    }

    private static String xmlNotice(HiddenFieldCases.Client client) {
        Map<String, String> headers = new HashMap<>(client.login(""));
        headers.putAll(Wire.newHeaders());
        return Wire.body(client.post("xml-notices/1", headers).join());
    }

    private static HiddenFieldCases.Client client(ServerUnderTest server, Deployment application) {
        return new ExactReplayIT.Client(server, application);
    }

    private static Map<String, String> environment(RedisProcess redis) {
        Map<String, String> settings = new HashMap<>(OrdinaryCases.SETTINGS);
        settings.put(HiddenFieldCases.CLAIM_SETTING, "CLAIMED");
        settings.put(
                "idempotent.http.repeatable-providers",
                ExactReplayIT.REPEATABLE_PROVIDERS + "," + OrdinaryFilters.DeclaredCors.class.getName());
        settings.put("idempotent.redis.address", redis.address());
        settings.put("idempotent.redis.timeout", "PT5S");
        return settings;
    }
}
