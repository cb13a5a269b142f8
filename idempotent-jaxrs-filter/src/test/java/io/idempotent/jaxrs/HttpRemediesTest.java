// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.net.http.HttpRequest;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import jakarta.ws.rs.Path;

import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.testing.remedies.Program;
import io.idempotent.testing.remedies.RemediesContract;

/** The remedies of the messages about resources work. Each program gets POST requests with a key. */
@OneRuntime
class HttpRemediesTest extends RemediesContract {

    @Override
    protected Deployment deploy(Map<String, String> settings, List<Class<?>> types) throws Exception {
        Class<?>[] classes = Stream.concat(
                        types.stream().filter(type -> type.isAnnotationPresent(Path.class)), Stream.of(TestLogin.class))
                .toArray(Class<?>[]::new);
        RunningServer server;
        try {
            server = RunningServer.with(settings, classes);
        } catch (Exception rejected) {
            settings.keySet().forEach(System::clearProperty);
            throw rejected;
        }
        String loginHeader = settings.getOrDefault("tests.login-header", TestLogin.HEADER);
        return new Deployment() {
            @Override
            public String call(Program program, Class<?> desk, String id) throws Exception {
                HttpRequest.Builder request = server.request(program.name() + "/" + id)
                        .header(loginHeader, "ann")
                        .header("Idempotency-Key", id)
                        .header("Content-Type", "text/plain")
                        .POST(HttpRequest.BodyPublishers.ofString(id));
                return String.valueOf(server.send(request).statusCode());
            }

            @Override
            public void stop() {
                server.close();
            }
        };
    }
}
