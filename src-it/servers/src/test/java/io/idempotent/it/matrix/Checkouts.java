// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

import io.idempotent.it.archive.Ear;
import io.idempotent.it.scenarios.Checkout.Scenario;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.DroppingServer;
import io.idempotent.it.server.Http;
import io.idempotent.testing.Eventually;
import org.assertj.core.api.SoftAssertions;

/** Checks that a response is replaced only if it hides a rollback of the resource method's own transaction. */
final class Checkouts {
    private static final String SUSPENDED = "checkout-method/suspended";
    private static final List<String> BEANS = List.of(
            "checkout-method",
            "checkout-method/delegating",
            "checkout-method/stage",
            SUSPENDED,
            "checkout-method/sub",
            "checkout-class",
            "checkout-inherited-method",
            "checkout-inherited-annotation",
            "checkout-stereotype",
            "checkout-interface");
    private static final List<String> ENTERPRISE = List.of(
            "checkout-ejb",
            "checkout-ejb-inherited",
            "checkout-ejb-interface",
            "checkout-located/ejb",
            "checkout-located/session");

    private Checkouts() {}

    /** The status, a part of the body, and the number of effects that the resource and its calls have each committed. */
    private record Expected(int status, String body, long effects) {}

    private static Expected expected(Scenario scenario) {
        return switch (scenario) {
            case COMMITS -> new Expected(200, "saved", 1);
            case FIRST_ITEM_GETS_502 -> new Expected(200, "failed, saved", 1);
            case LAST_ITEM_THROWS -> new Expected(200, "saved, failed", 1);
            case THROWS_MAPPED_TO_303 -> new Expected(303, "", 0);
            case THROWS_MAPPED_TO_200 -> new Expected(200, "declined", 0);
            case SWALLOWS_ROLLBACK, SWALLOWS_FAILED_CALL, IGNORES_502 -> new Expected(503, "outcome-unknown", 0);
            case RETURNS_502 -> new Expected(502, "", 0);
        };
    }

    static void assertAllResources(Http http, boolean hasEjbs) {
        SoftAssertions.assertSoftly(softly -> {
            BEANS.forEach(path -> check(http, path, softly));
            if (hasEjbs) {
                ENTERPRISE.forEach(path -> check(http, path, softly));
            }
        });
    }

    static void assertInAnEar(DroppingServer server, String datasource) {
        Deployment ear = Ear.ofCheckouts("checkouts", datasource);
        server.deploy(ear);
        assertAllResources(new Http(server.address(ear)), true);
        server.undeploy(ear);
    }

    static void check(Http http, String path, SoftAssertions softly) {
        Set<Scenario> scenarios = EnumSet.allOf(Scenario.class);
        if (path.equals(SUSPENDED)) {
            // Most runtimes send this method's response before its transaction has ended.
            scenarios.removeAll(Set.of(Scenario.SWALLOWS_ROLLBACK, Scenario.SWALLOWS_FAILED_CALL));
        }
        for (Scenario scenario : scenarios) {
            String order = ServerSuite.fresh();
            String name = path + " " + scenario;
            Expected expected = expected(scenario);
            HttpResponse<byte[]> response = http.keyed(path, order, scenario + " " + order);
            if (path.equals(SUSPENDED)) {
                Eventually.becomesTrue(Duration.ofSeconds(30), () -> http.effects(order) == expected.effects());
            }

            softly.assertThat(response.statusCode()).as(name).isEqualTo(expected.status());
            softly.assertThat(Http.text(response)).as(name).contains(expected.body());
            softly.assertThat(List.of(http.effects(order), http.effects(order + "-item")))
                    .as("effects of " + name)
                    .containsOnly(expected.effects());
        }
    }
}
