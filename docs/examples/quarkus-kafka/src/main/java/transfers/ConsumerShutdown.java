// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;

import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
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
 * <p>After SIGTERM, the library waits for a running booking, and its message is acknowledged. A message of a listed
 * channel stays with the broker if it has not reached your method, or fails from then on. The next node books it, or
 * dead-letters it if it is bad.
 *
 * <p>The new node starts its consumers before your {@code @Startup} methods. Prepare what they need in an observer of
 * {@code StartupEvent} with a {@code @Priority} below 1000.
 */
@ApplicationScoped
public class ConsumerShutdown implements PublisherDecorator {
    @Inject
    @ConfigProperty(name = "consumer-shutdown.channels")
    Set<String> channels;

    private volatile boolean hasBegun;

    void warnOfUnknownChannels(@Observes StartupEvent event, ChannelRegistry registry) {
        for (String channel : channels) {
            if (!registry.getIncomingNames().contains(channel)) {
                Log.warnf("consumer-shutdown.channels names '%s', which is no enabled incoming channel", channel);
            }
        }
    }

    /** Runs before the application's other observers, which may close something that a consumer needs. */
    void begin(@Observes @Priority(Integer.MIN_VALUE) ShutdownEvent event) {
        hasBegun = true;
    }

    /** A consumer that sends its own dead letters must send none once this returns true. */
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
