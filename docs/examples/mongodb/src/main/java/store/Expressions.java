// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package store;

import java.time.Duration;
import java.util.List;

import org.bson.Document;

/** Builds aggregation expressions. MongoDB evaluates them within a command, by its own clock. */
final class Expressions {
    static final String NOW = "$$NOW";

    private Expressions() {}

    static Document op(String operator, Object... operands) {
        return new Document(operator, List.of(operands));
    }

    static Document fromNow(Duration duration) {
        return op("$add", NOW, duration.toMillis());
    }

    /** Keeps MongoDB from reading a string that begins with a dollar sign as the name of a field. */
    static Document literal(String text) {
        return new Document("$literal", text);
    }
}
