// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox.internal;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.enterprise.util.TypeLiteral;

import io.idempotent.internal.declaration.CdiLookup;
import io.idempotent.outbox.OutboxHandler;
import io.idempotent.spi.ResultCodec;

/** Finds the application's {@link OutboxHandler} beans, and passes stored messages to them. Thread-safe. */
final class Handlers {
    private static final Type ANY_HANDLER = new TypeLiteral<OutboxHandler<?>>() {}.getType();
    private static final int LONGEST_NAME = 255;

    private final CdiLookup server;
    private final Tenants tenants;
    private final Map<String, Handler> byName = new HashMap<>();

    private record Handler(MessageType messages, Bean<?> bean, Type beanType) {}

    /** Finds the handlers, and adds the reasons why they cannot be used to {@code problems}. */
    Handlers(CdiLookup server, Tenants tenants, List<String> problems) {
        this.server = server;
        this.tenants = tenants;
        ResultCodec codec = server.bean(ResultCodec.class).orElseGet(ResultCodec::json);
        findBeans(server.container()).forEach((beanType, beans) -> {
            if (beanType.getActualTypeArguments()[0] instanceof Class<?> type) {
                // This applies alternatives, and throws if several beans remain.
                Bean<?> bean = server.container().resolve(beans);
                register(new Handler(MessageType.of(type, codec), bean, beanType), problems);
            } else {
                problems.add(beanType.getTypeName() + " has no plain class as its message. Wrap the value in a record");
            }
        });
    }

    /** An {@code Instance} would not do, because one alternative hides all other handlers from its iterator. */
    static Map<ParameterizedType, Set<Bean<?>>> findBeans(BeanContainer container) {
        Map<ParameterizedType, Set<Bean<?>>> found = new HashMap<>();
        for (Bean<?> bean : container.getBeans(ANY_HANDLER, Any.Literal.INSTANCE)) {
            for (Type type : bean.getTypes()) {
                if (type instanceof ParameterizedType generic
                        && generic.getRawType().equals(OutboxHandler.class)) {
                    found.computeIfAbsent(generic, _ -> new HashSet<>()).add(bean);
                }
            }
        }
        return found;
    }

    private void register(Handler added, List<String> problems) {
        MessageType messages = added.messages();
        String type = messages.type().getName();
        if (messages.name().isBlank() || messages.name().length() > LONGEST_NAME) {
            problems.add(type + " needs a @MessageName of 1 to " + LONGEST_NAME + " characters");
        }
        for (MessageType other : types()) {
            String both = type + " and " + other.type().getName();
            if (other.name().equals(messages.name())) {
                problems.add(both + " have the same name. Give each its own @MessageName");
            }
            if (other.type().isAssignableFrom(messages.type())
                    || messages.type().isAssignableFrom(other.type())) {
                problems.add(both + " both have an OutboxHandler, but a message can go to only one. Remove the other");
            }
        }
        byName.put(messages.name(), added);
    }

    List<MessageType> types() {
        return byName.values().stream().map(Handler::messages).toList();
    }

    /** Returns the class of each handler, by the name of its messages. */
    Map<String, String> classes() {
        Map<String, String> classes = new HashMap<>();
        byName.forEach((name, handler) ->
                classes.put(name, handler.bean().getBeanClass().getName()));
        return classes;
    }

    /** Returns the type under which a message is stored, or throws unless exactly one handler takes it. */
    MessageType typeOf(Object message) {
        List<MessageType> matching = byName.values().stream()
                .map(Handler::messages)
                .filter(each -> each.type().isInstance(message))
                .toList();
        if (matching.size() != 1) {
            throw noSingleHandler(message, matching.size());
        }
        return matching.getFirst();
    }

    static IllegalArgumentException noSingleHandler(Object message, int handlers) {
        String type = message.getClass().getName();
        return new IllegalArgumentException("A message of " + type + " has " + handlers + " handlers. Provide one bean"
                + " that implements OutboxHandler<" + type + ">, with a scope such as @ApplicationScoped");
    }

    /** Reads a message, and passes it to the handler of that name, as the tenant who added it. Returns true. */
    boolean deliver(String name, String id, byte[] data) throws Exception {
        Handler handler = Objects.requireNonNull(byName.get(name));
        return server.inRequestContext(() -> {
            StoredMessage stored;
            Object message;
            try {
                stored = StoredMessage.parse(data);
                message = handler.messages().read(stored.content());
            } catch (IOException | RuntimeException unreadable) {
                // The cause is left out, because a parser's message can quote the content.
                throw new IllegalStateException("The message cannot be read as "
                        + handler.messages().type().getName() + " ("
                        + unreadable.getClass().getName()
                        + "). Deploy a class that can read it, or discard it with PendingMessages");
            }
            return tenants.callAs(stored.tenant(), () -> call(handler, id, message));
        });
    }

    @SuppressWarnings("unchecked") // The message has been read as the type of this handler.
    private boolean call(Handler handler, String id, Object message) throws Exception {
        BeanContainer container = server.container();
        CreationalContext<?> dependents = container.createCreationalContext(handler.bean());
        try {
            Object bean = container.getReference(handler.bean(), handler.beanType(), dependents);
            ((OutboxHandler<Object>) bean).deliver(id, message);
            return true;
        } finally {
            dependents.release();
        }
    }
}
