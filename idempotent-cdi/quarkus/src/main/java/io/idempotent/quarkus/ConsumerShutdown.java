// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.quarkus;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.ChannelRegistry;
import io.smallrye.reactive.messaging.PublisherDecorator;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.Message;

/**
 * Leaves messages with the broker once the application stops. Quarkus closes JPA before its connectors, so good
 * messages would fail in between, and become dead letters.
 *
 * <p>Those messages fail with "EntityManagerFactory is closed", also without {@code @Idempotent}. List the channels of
 * your consumers in the setting {@code consumer-shutdown.channels}, separated by commas.
 *
 * <p>After SIGTERM, the library waits for a running call, and its message is acknowledged. A message of a listed
 * channel stays with the broker if it has not reached your method, or fails from then on. The next node processes it, or
 * dead-letters it if it is bad.
 *
 * <p>The new node starts its consumers before your {@code @Startup} methods. Prepare what they need in an observer of
 * {@code StartupEvent} with a {@code @Priority} below 1000.
 *
 * <p>An injectable bean, if the application has Reactive Messaging. Thread-safe.
 *
 * @since 3.0.0
 */
@ApplicationScoped
public class ConsumerShutdown implements PublisherDecorator {
    private static final String SETTING = "consumer-shutdown.channels";

    private final Set<String> channels;
    private volatile boolean hasBegun;

    @Inject
    ConsumerShutdown(@ConfigProperty(name = SETTING) Optional<Set<String>> channels) {
        this.channels = channels.orElse(Set.of());
    }

    void warnOfUnknownChannels(@Observes Startup event, ChannelRegistry registry) {
        for (String channel : channels) {
            if (!registry.getIncomingNames().contains(channel)) {
                System.getLogger("io.idempotent")
                        .log(Level.WARNING, SETTING + " names '" + channel + "', which is no enabled incoming channel");
            }
        }
    }

    /** Runs before the application's other observers, which may close something that a consumer needs. */
    void begin(@Observes @Priority(Integer.MIN_VALUE) Shutdown event) {
        hasBegun = true;
    }

    /**
     * Returns whether the application is stopping.
     *
     * @return true once a consumer that sends its own dead letters must send no more
     */
    public boolean hasBegun() {
        return hasBegun;
    }

    @Override
    public Multi<? extends Message<?>> decorate(
            Multi<? extends Message<?>> messages, List<String> names, boolean isConnector) {
        if (isConnector && isListed(names.get(0))) {
            return messages.call(this::holdAtShutdown).map(this::withoutNackAtShutdown);
        }
        return messages;
    }

    /** With the setting "concurrency", a channel's consumers have names such as transfers$2. */
    private boolean isListed(String consumer) {
        return channels.contains(consumer.replaceFirst("\\$\\d+$", ""));
    }

    /** Returns a step that never ends once the shutdown has begun, so that no further message is delivered. */
    private Uni<Void> holdAtShutdown() {
        return hasBegun ? Uni.createFrom().nothing() : Uni.createFrom().voidItem();
    }

    /** A message that is neither acknowledged nor rejected is redelivered after this node has disconnected. */
    private Message<?> withoutNackAtShutdown(Message<?> message) {
        return message.withNackWithMetadata(
                (failure, metadata) -> hasBegun ? new CompletableFuture<>() : message.nack(failure, metadata));
    }
}
