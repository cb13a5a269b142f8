// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.dedicated;

import java.io.File;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import jakarta.ws.rs.Path;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.it.hidden.HiddenFieldCases;
import io.idempotent.it.hidden.Hirings;
import io.idempotent.it.ordinary.OrdinaryCases;
import io.idempotent.it.ordinary.OrdinaryFilters;
import io.idempotent.jaxrs.RunningServer;
import io.idempotent.jaxrs.TestLogin;
import io.idempotent.jaxrs.TokenResource;
import io.idempotent.jaxrs.testing.Database;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.RedisProcess;

/** Runs an application on H2 at one level of defaults. Its records can move to a node that has not run any method. */
final class RetryNode implements HiddenFieldCases.Client, AutoCloseable {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final LogBook log = LogBook.open();
    private final RedisProcess redis = RedisProcess.started();
    private final RunningServer server;

    /** Deploys the resources and providers among the given classes and the classes that are nested in them. */
    RetryNode(String level, Class<?>... holders) throws Exception {
        Map<String, String> settings = new HashMap<>(OrdinaryCases.SETTINGS);
        settings.put("idempotent.defaults", level);
        settings.put("idempotent.store", "auto");
        settings.put("idempotent.datasource", "default");
        settings.put("idempotent.redis.address", redis.address());
        settings.put(
                "idempotent.http.repeatable-providers",
                HiddenFieldCases.REPEATABLE_PROVIDERS + "," + OrdinaryFilters.DeclaredCors.class.getName());
        if (List.of(holders).contains(Hirings.class)) {
            settings.put(HiddenFieldCases.CLAIM_SETTING, "CLAIMED");
        }
        Stream<Class<?>> classes = Stream.of(holders)
                .flatMap(holder -> Stream.of(holder.getNestMembers()))
                .filter(type -> type.isAnnotationPresent(Path.class) || type.isAnnotationPresent(Provider.class));
        server = RunningServer.with(
                settings,
                Stream.concat(classes, Stream.of(TestLogin.class, TokenResource.class))
                        .toArray(Class<?>[]::new));
    }

    OrdinaryCases cases() {
        return new OrdinaryCases(this, this::log);
    }

    String log() {
        return String.join("\n", log.messages());
    }

    Database database() {
        return server.bean(Database.class);
    }

    void saveRecords(File file) {
        database().execute("SCRIPT DROP TO '" + file + "' TABLE idempotency_reservation");
    }

    void loadRecords(File file) {
        database().execute("RUNSCRIPT FROM '" + file + "'");
    }

    @Override
    public CompletableFuture<HttpResponse<byte[]>> post(String path, Map<String, String> headers) {
        HttpRequest.Builder request = server.request(path).POST(HttpRequest.BodyPublishers.noBody());
        headers.forEach(request::header);
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    @Override
    public Map<String, String> login(String user) {
        return user.isEmpty() ? Map.of() : Map.of(TestLogin.HEADER, user);
    }

    @Override
    public void close() {
        log.close();
        server.close();
        redis.close();
    }
}
