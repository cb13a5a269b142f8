// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.replay;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.hidden.Disturbances;
import io.idempotent.it.hidden.HiddenFieldCases;
import io.idempotent.it.hidden.Hiders;
import io.idempotent.it.hidden.Hirings;
import io.idempotent.it.hidden.SalaryView;
import io.idempotent.it.hidden.XmlPayslips;
import io.idempotent.it.hidden.xml.Contract;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.KeptServer;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.Soak;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the generated test of hidden fields in real servers, with the default for guests.
 * {@link OrdinaryRetriesIT} runs it with {@code idempotent.http.allow-anonymous=true}.
 */
@Tag("slow")
public class ExactReplayIT {
    /** This list adds the providers that the scenarios register for every method, which hide nothing. */
    public static final String REPEATABLE_PROVIDERS = String.join(
            ",",
            HiddenFieldCases.REPEATABLE_PROVIDERS,
            "io.idempotent.it.scenarios.Tester",
            "io.idempotent.it.scenarios.shapes.Pause",
            "io.idempotent.it.scenarios.shapes.Shapers.Probe",
            "io.idempotent.it.jackson.Staff.Mappers");

    /** An odd step meets every value of the dimensions that have two. */
    private static final int STEP = Soak.length(5, 1);

    @Test
    void payara() {
        assertNoBreach(KeptServer.payara(), Applications.scenariosWith("exact", listHiringClasses()));
    }

    /** Returns the classes that an application needs for {@link HiddenFieldCases}. */
    static Class<?>[] listHiringClasses() {
        try {
            Class<?> withAdapter = Class.forName(Contract.class.getPackageName() + ".package-info");
            return new Class<?>[] {
                Hirings.class,
                Hiders.class,
                SalaryView.class,
                Disturbances.class,
                XmlPayslips.class,
                Contract.class,
                withAdapter
            };
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException(missing);
        }
    }

    @Test
    void quarkus() {
        assertNoBreach(
                new QuarkusServer("Quarkus exact", "jackson"),
                Applications.program().scenarios());
    }

    private static void assertNoBreach(ServerUnderTest server, Deployment application) {
        try (RedisProcess redis = RedisProcess.started();
                server) {
            server.start(
                    Map.of(
                            HiddenFieldCases.CLAIM_SETTING,
                            "CLAIMED",
                            "idempotent.http.repeatable-providers",
                            REPEATABLE_PROVIDERS,
                            "idempotent.redis.address",
                            redis.address(),
                            "idempotent.redis.timeout",
                            "PT5S"),
                    List.of(application));
            HiddenFieldCases cases = new HiddenFieldCases(new Client(server, application), false);

            assertThat(HiddenFieldCases.cases(STEP)).flatMap(cases::breaches).isEmpty();
        }
    }

    record Client(Http http) implements HiddenFieldCases.Client {
        Client(ServerUnderTest server, Deployment application) {
            this(new Http(server.address(application)));
        }

        @Override
        public CompletableFuture<HttpResponse<byte[]>> post(String path, Map<String, String> headers) {
            return http.callLater(path, headers);
        }

        @Override
        public Map<String, String> login(String user) {
            return user.isEmpty() ? Map.of("X-Stranger", "1") : Map.of("X-User", user);
        }
    }
}
