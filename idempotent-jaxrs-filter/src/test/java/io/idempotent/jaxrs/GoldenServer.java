// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.ws.rs.SeBootstrap;
import jakarta.ws.rs.core.Application;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.it.ordinary.Purchases;
import io.idempotent.testing.Jars;

/**
 * Runs the application of the golden records on whichever release is on the class path. It is compiled from its sources, and
 * has a class loader in which the beans of the other tests are not discovered.
 */
public final class GoldenServer implements AutoCloseable {
    private static final String BEANS = "META-INF/beans.xml";

    /** RESTEasy discovers beans with the class loader of this class, so it is compiled with the application. */
    private static final String APPLICATION = """
            @jakarta.servlet.annotation.MultipartConfig
            public class Listed extends jakarta.ws.rs.core.Application {
                private final java.util.Set<Class<?>> classes;
                public Listed(java.util.Set<Class<?>> classes) { this.classes = classes; }
                @Override public java.util.Set<Class<?>> getClasses() { return classes; }
            }""";

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Deque<Runnable> cleanup = new ArrayDeque<>();
    private final URI address;

    /** Starts the classes that {@link #compile} has written. */
    public GoldenServer(Path classes, Map<String, String> settings) throws Exception {
        OnServer.stop();
        try {
            address = start(classes, settings);
        } catch (Exception | Error failure) {
            close();
            throw failure;
        }
    }

    private URI start(Path classes, Map<String, String> settings) throws Exception {
        settings.forEach(System::setProperty);
        cleanup.push(() -> settings.keySet().forEach(System::clearProperty));
        ClassLoader outer = Thread.currentThread().getContextClassLoader();
        ClassLoader loader = new WithoutTestBeans(classes.toUri().toURL(), outer);
        Thread.currentThread().setContextClassLoader(loader);
        cleanup.push(() -> Thread.currentThread().setContextClassLoader(outer));
        if (isOnJersey()) {
            cleanup.push(
                    SeContainerInitializer.newInstance().setClassLoader(loader).initialize()::close);
        }
        Application application = (Application)
                loader.loadClass("Listed").getConstructor(Set.class).newInstance(components(classes, loader));
        SeBootstrap.Instance server = RunningServer.listen(application);
        cleanup.push(() -> server.stop()
                .toCompletableFuture()
                .orTimeout(240, TimeUnit.SECONDS)
                .join());
        return server.configuration().baseUri();
    }

    /** Compiles the sources that are directly in some directories to a bean archive. */
    public static void compile(List<Path> directories, Path classes) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Path directory : directories) {
            try (Stream<Path> files = Files.list(directory)) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
            }
        }
        Files.createDirectories(classes.resolve(BEANS).getParent());
        Files.writeString(classes.resolve(BEANS), "");
        sources.add(Files.writeString(classes.resolve("Listed.java"), APPLICATION));
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter errors = new StringWriter();
        List<String> options = List.of("-parameters", "-proc:none", "-cp", ClassPath.whole(), "-d", classes.toString());
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            if (!compiler.getTask(errors, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call()) {
                throw new AssertionError("The application no longer compiles:\n" + errors);
            }
        }
    }

    private static Set<Class<?>> components(Path classes, ClassLoader loader)
            throws IOException, ClassNotFoundException {
        Set<Class<?>> components = new HashSet<>(List.of(TokenResource.class));
        try (Stream<Path> files = Files.list(classes.resolve("shop"))) {
            for (Path file : files.toList()) {
                Class<?> type =
                        loader.loadClass("shop." + file.getFileName().toString().replace(".class", ""));
                if (type.isAnnotationPresent(jakarta.ws.rs.Path.class) || type.isAnnotationPresent(Provider.class)) {
                    components.add(type);
                }
            }
        }
        return components;
    }

    public static boolean isOnJersey() {
        return RunningServer.isOnJersey();
    }

    public HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(address.resolve(path)).timeout(Duration.ofMinutes(2));
    }

    public HttpResponse<byte[]> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    /** How often idempotent methods have run. */
    public int runs() throws IOException, InterruptedException {
        return Integer.parseInt(new String(send(request("runs")).body(), StandardCharsets.US_ASCII));
    }

    @Override
    public void close() {
        cleanup.forEach(Runnable::run);
    }

    private static final class WithoutTestBeans extends URLClassLoader {
        WithoutTestBeans(URL classes, ClassLoader parent) {
            super(new URL[] {classes}, parent);
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {

            List<URL> found = Collections.list(super.getResources(name));
            for (Class<?> hidden : List.of(GoldenServer.class, Purchases.class)) {
                found.removeIf(url -> name.equals(BEANS)
                        && url.toString().contains(Jars.urlOf(hidden).toString()));
            }
            return Collections.enumeration(found);
        }
    }
}
