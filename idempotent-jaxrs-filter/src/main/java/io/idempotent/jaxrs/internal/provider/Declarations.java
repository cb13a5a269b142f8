// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.provider;

import java.net.URL;
import java.security.CodeSource;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import jakarta.ws.rs.ext.Provider;

import io.idempotent.internal.cdi.HttpBridge;
import io.idempotent.jaxrs.RepeatableProvider;
import io.idempotent.jaxrs.internal.platform.GeneratedClasses;
import io.idempotent.jaxrs.internal.platform.Runtimes;

/**
 * Tells the application's classes from those of the platform, and finds out which of them are declared with
 * {@link RepeatableProvider}. Only that declaration shows that a provider does the same in a replay, unless it is a
 * {@link HeaderFilter}. Thread-safe.
 */
public final class Declarations {
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    private final HttpBridge bridge;
    private final Optional<String> archive;
    private final Map<Class<?>, Optional<Class<?>>> undeclared = new ConcurrentHashMap<>();

    /** The providers that the log has named, for all resource methods of the deployment. */
    private record Reported(Set<Class<?>> providers) {}

    /** Creates the view of one resource class, whose archive has the application's own classes. */
    public Declarations(Class<?> resource, HttpBridge bridge) {
        this.bridge = bridge;
        // An executable jar can have the platform's classes, too, and then says nothing about a class.
        this.archive =
                archiveOf(resource).filter(own -> !archiveOf(Provider.class).equals(Optional.of(own)));
    }

    /** Returns the class that the application has written for a provider, or empty if the platform provides it. */
    public Optional<Class<?>> findOwnClass(Class<?> provider) {
        Stream<Class<?>> written = Stream.<Class<?>>iterate(provider, Objects::nonNull, Class::getSuperclass)
                .filter(type -> type.isHidden() || !GeneratedClasses.isGenerated(type));
        return Stream.concat(written, Stream.of(provider))
                .filter(this::isOfApplication)
                .findFirst()
                .filter(type -> !type.isAnnotationPresent(LeavesEntity.class));
    }

    /** Returns whether a class belongs to the platform, or is declared repeatable. */
    public boolean isRepeatable(Class<?> type) {
        return findUndeclared(type).isEmpty();
    }

    /** Returns whether a provider is repeatable. If it is not, the log names it once, with its cost and the edit. */
    public boolean checkRepeatable(Class<?> provider) {
        Optional<Class<?>> found = findUndeclared(provider);
        found.ifPresent(this::report);
        return found.isEmpty();
    }

    private Optional<Class<?>> findUndeclared(Class<?> type) {
        return undeclared.computeIfAbsent(type, any -> findOwnClass(any).filter(own -> !isDeclared(own)));
    }

    private boolean isDeclared(Class<?> type) {
        return type.isAnnotationPresent(RepeatableProvider.class)
                || bridge.repeatableProviders().contains(nameOf(type))
                || HeaderFilter.isProved(type);
    }

    private void report(Class<?> provider) {
        Reported reported = bridge.shared(Reported.class, () -> new Reported(ConcurrentHashMap.newKeySet()));
        if (reported.providers().add(provider)) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Idempotent: " + nameOf(provider) + " is not declared repeatable. A request that passes it commits"
                            + " a third time, and after a crash its retry gets answer-gone. If it hides nothing, or"
                            + " hides the same data when the method does not run, annotate it with"
                            + " @RepeatableProvider, or list it in idempotent.http.repeatable-providers");
        }
    }

    /** An application that began as a server's tutorial can have its classes in a package of that server. */
    private boolean isOfApplication(Class<?> type) {
        return !Runtimes.isOfPlatform(type) || (archive.isPresent() && archive.equals(archiveOf(type)));
    }

    private static Optional<String> archiveOf(Class<?> type) {
        return Optional.ofNullable(type.getProtectionDomain().getCodeSource())
                .map(CodeSource::getLocation)
                .map(URL::toString);
    }

    /** Returns the name by which the setting lists a class. A lambda has that of the class in which it is written. */
    private static String nameOf(Class<?> type) {
        return type.getName().replaceFirst("\\$\\$Lambda.*", "").replace('$', '.');
    }
}
