// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.releases;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import jakarta.enterprise.context.SessionScoped;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Inject;

import io.idempotent.DocumentNumbers;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.jaxrs.TokenResource;
import io.idempotent.spi.Monitoring;
import org.jboss.weld.context.bound.BoundLiteral;
import org.jboss.weld.context.bound.BoundSessionContext;
import org.jboss.weld.environment.se.Weld;

/** A process that loads a session from a file, adds the articles in its arguments, and saves the session again. */
final class SessionNode {
    private static final Path SESSION = Path.of("session.ser");

    private SessionNode() {}

    /** The container serializes the library's interceptors with this bean. */
    @SessionScoped
    public static class Basket implements Serializable {
        private static final long serialVersionUID = 1L;

        @Inject
        IdempotencyContext call;

        // The session has the id of each of these beans, and loads only if each id leads to the right type.
        @Inject
        Idempotency idempotency;

        @Inject
        Monitoring monitoring;

        @Inject
        DocumentNumbers numbers;

        @Inject
        IdempotencyRecords records;

        @Inject
        TokenResource tokens;

        private String content = "";

        @Idempotent(name = "add", key = "#{article}")
        public void add(String article) {
            content += call.operation().equals("add") ? "[" + article + "]" : "[another operation]";
        }

        public String content() {
            return content;
        }
    }

    public static void main(String[] articles) throws IOException, ClassNotFoundException {
        try (SeContainer container =
                new Weld("shop").addBeanClasses(Basket.class).initialize()) {
            Map<String, Object> session = Files.exists(SESSION) ? load() : new HashMap<>();
            BoundSessionContext context = container
                    .select(BoundSessionContext.class, BoundLiteral.INSTANCE)
                    .get();
            context.associate(session);
            context.activate();
            Basket basket = container.select(Basket.class).get();
            List.of(articles).forEach(basket::add);
            Files.writeString(Path.of("basket.txt"), basket.content());
            try (ObjectOutputStream out = new ObjectOutputStream(Files.newOutputStream(SESSION))) {
                out.writeObject(session);
            }
            // Weld looks up the ids of the interceptors only when it destroys the basket.
            context.invalidate();
            context.deactivate();
        }
    }

    @SuppressWarnings("unchecked") // Only this class writes the file.
    private static Map<String, Object> load() throws IOException, ClassNotFoundException {
        try (ObjectInputStream in = new ObjectInputStream(Files.newInputStream(SESSION))) {
            return (Map<String, Object>) in.readObject();
        }
    }
}
