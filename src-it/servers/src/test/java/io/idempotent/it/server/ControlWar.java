// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;

import static org.assertj.core.api.Assertions.assertThat;

/** The application that stays on a {@link KeptServer}, and has only the {@link ControlServlet}. */
final class ControlWar {
    static final Deployment DEPLOYMENT = Deployment.of(
            "server-control", ShrinkWrap.create(WebArchive.class).addClass(ControlServlet.class), "ready");

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private ControlWar() {}

    /** Has the servlet perform one of its actions, and fails the test if that fails. */
    static void send(ServerProcess server, String action, String argument) {
        HttpRequest request = HttpRequest.newBuilder(server.address(DEPLOYMENT).resolve(action))
                .POST(HttpRequest.BodyPublishers.ofString(argument))
                .build();
        HttpResponse<String> response =
                CLIENT.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }
}
