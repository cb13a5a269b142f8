// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.existing;

import java.util.List;
import java.util.Map;
import java.util.UUID;

import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.testing.archive.Libraries;
import org.assertj.core.api.SoftAssertions;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;

/** Checks that each JAX-RS application replays with its own providers, wherever it is deployed. */
final class OwnProviders {
    private final Deployment twoApplications = war("two", "/two", TwoApplications.class);
    final List<Deployment> wars = List.of(
            war("ROOT", "/", OneApplication.class), war("shop", "/shop", OneApplication.class), twoApplications);

    private static Deployment war(String name, String contextRoot, Class<?> application) {
        String webXml = """
        <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
          <default-context-path>%s</default-context-path>
        </web-app>""".formatted(contextRoot);
        return Deployment.of(
                name,
                ExistingApplicationIT.war(name, Libraries.own())
                        .addClasses(Cards.class, application)
                        .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml")
                        .setWebXML(new StringAsset(webXml)),
                "api/cards");
    }

    void assertOn(ServerUnderTest server) {
        SoftAssertions softly = new SoftAssertions();
        for (Deployment war : wars) {
            Http http = new Http(server.address(war));
            // Payara serves this path with a JAX-RS application of its own, inside the WAR at the context root.
            http.json("GET", "/openapi", "");
            String payment = "cards/" + UUID.randomUUID();
            // Only a draft without the application's mask could be deserialized, and would then be replayed.
            softly.assertThat(retryAfterCrash(http, "cards")).as(war.name()).contains("answer-gone");
            softly.assertThat(Http.text(http.call(payment, Map.of("X-User", "admin"))))
                    .as(war.name())
                    .isEqualTo("secret");
            softly.assertThat(Http.text(http.call(payment, Map.of("X-User", "bob"))))
                    .as(war.name())
                    .contains("\""
                            + http.address("idempotent/problems/not-allowed").getPath());
        }
        Http http = new Http(server.address(twoApplications));
        softly.assertThat(retryAfterCrash(http, "../internal/cards"))
                .isEqualTo("{\"cardNumber\":{\"digits\":\"secret\"}}");
        softly.assertThat(Http.text(http.call("../internal/cards", Map.of("X-User", "bob"))))
                .contains("\"/two/internal/idempotent/problems/key-missing");
        softly.assertAll();
    }

    private static String retryAfterCrash(Http http, String path) {
        String key = UUID.randomUUID().toString();
        http.call(path, Map.of("X-User", "ann", "Idempotency-Key", key, "X-Crash", "1"));
        return Http.text(http.call(path, Map.of("X-User", "ann", "Idempotency-Key", key)));
    }
}
