// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.servlet.annotation.MultipartConfig;
import jakarta.ws.rs.SeBootstrap;
import jakarta.ws.rs.core.Application;
import jakarta.ws.rs.ext.RuntimeDelegate;

import io.idempotent.testing.Loopback;
import io.idempotent.testing.RedisProcess;

/** A real JAX-RS runtime with CDI behind a real socket on loopback. */
public final class RunningServer implements AutoCloseable {
    /** Not HTTP/2: asked to upgrade, the embedded server forgets the Content-Type of its response. */
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Optional<SeContainer> container;
    private final SeBootstrap.Instance instance;
    private final Map<String, String> settings;

    private RunningServer(
            Optional<SeContainer> container, SeBootstrap.Instance instance, Map<String, String> settings) {
        this.container = container;
        this.instance = instance;
        this.settings = settings;
    }

    public static RunningServer of(Class<?>... classes) throws Exception {
        return with(Map.of(), classes);
    }

    /** With settings of its own, which are gone when it closes. */
    public static RunningServer with(Map<String, String> settings, Class<?>... classes) throws Exception {
        OnServer.stop();
        return started(settings, classes);
    }

    static RunningServer started(Map<String, String> settings, Class<?>... classes) throws Exception {
        settings.forEach(System::setProperty);
        UnlistedResources.keepOnly(Set.of(classes));
        Optional<SeContainer> container = Optional.empty();
        try {
            container = container();
            return new RunningServer(container, listen(new Listed(Set.of(classes))), settings);
        } catch (Exception | Error failure) {
            // Every later server of this process would join this container.
            container.ifPresent(SeContainer::close);
            throw failure;
        } finally {
            UnlistedResources.keepAll();
        }
    }

    /** Returns the settings that put Redis in front of the database. */
    public static Map<String, String> tieredSettings(RedisProcess redis) {
        return Map.of(
                "idempotent.store", "auto",
                "idempotent.datasource", "default",
                "idempotent.redis.address", redis.address());
    }

    public static Map<String, String> tieredSettings(RedisProcess redis, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(tieredSettings(redis));
        settings.putAll(more);
        return settings;
    }

    /** With port 0, Jersey would choose one that the system may give to a client while the application deploys. */
    public static SeBootstrap.Instance listen(Application application) throws Exception {
        SeBootstrap.Configuration loopback = SeBootstrap.Configuration.builder()
                .host(Loopback.HOST)
                .port(isOnJersey() ? Loopback.freePort() : 0)
                .build();
        return SeBootstrap.start(application, loopback).toCompletableFuture().get(240, TimeUnit.SECONDS);
    }

    public static boolean isOnJersey() {
        return RuntimeDelegate.getInstance().getClass().getName().startsWith("org.glassfish.jersey");
    }

    /** RESTEasy starts CDI itself; Jersey joins one that runs, as in a server. */
    private static Optional<SeContainer> container() {
        return isOnJersey()
                ? Optional.of(SeContainerInitializer.newInstance()
                        .setClassLoader(Thread.currentThread().getContextClassLoader())
                        .initialize())
                : Optional.empty();
    }

    public HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return client.send(request(path).build(), HttpResponse.BodyHandlers.ofString());
    }

    public URI address(String path) {
        return instance.configuration().baseUri().resolve(path);
    }

    /** A request to be completed. */
    public HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(address(path)).timeout(Duration.ofSeconds(60));
    }

    public HttpResponse<byte[]> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    public int port() {
        return instance.configuration().port();
    }

    public <T> T bean(Class<T> type) {
        return CDI.current().select(type).get();
    }

    @Override
    public void close() {
        instance.stop().toCompletableFuture().orTimeout(240, TimeUnit.SECONDS).join();
        container.ifPresent(SeContainer::close);
        settings.keySet().forEach(System::clearProperty);
    }

    /** Where there are servlets, they may take multipart bodies apart. */
    @MultipartConfig
    private static final class Listed extends Application {
        private final Set<Class<?>> classes;

        Listed(Set<Class<?>> classes) {
            this.classes = classes;
        }

        @Override
        public Set<Class<?>> getClasses() {
            return classes;
        }
    }
}
