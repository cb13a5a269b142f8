// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox.internal;

import java.lang.System.Logger.Level;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import io.idempotent.internal.operator.Instrument;
import io.idempotent.internal.operator.Instrument.Kind;
import io.idempotent.internal.operator.Metrics;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.outbox.internal.OutboxTable.Group;

/** Reports the pending messages as metrics, and warns of those that have no handler. Thread-safe. */
final class Backlog {
    private static final System.Logger LOG = System.getLogger("io.idempotent.outbox");

    private static final String NAME = "idempotent.message";

    private final List<String> handled;
    private final Clock clock;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();
    private volatile List<Group> groups = List.of();

    Backlog(List<String> handled, Clock clock) {
        this.handled = handled;
        this.clock = clock;
    }

    void update(List<Group> found) {
        groups = found;
        for (Group group : found) {
            if (!handled.contains(group.name()) && reported.add(group.name())) {
                LOG.log(
                        Level.WARNING,
                        Problem.oneLine("The outbox has messages of " + group.name() + ", which has no OutboxHandler on"
                                + " this node. They are kept for a node that has one. If you have renamed the class,"
                                + " annotate it with @MessageName(\"" + group.name() + "\")."));
            }
        }
    }

    List<Instrument> instruments() {
        return List.of(
                new Instrument(
                        "idempotent.outbox.messages",
                        Kind.LONG_GAUGE,
                        "{message}",
                        "Messages that have not been delivered yet, on all nodes",
                        () -> byName(Group::messages)),
                new Instrument(
                        "idempotent.outbox.age",
                        Kind.DOUBLE_GAUGE,
                        Metrics.SECONDS,
                        "Age of the oldest message that has not been delivered yet",
                        () -> byName(group -> Metrics.seconds(Duration.between(group.oldest(), clock.instant())))));
    }

    private Map<Map<String, String>, Number> byName(Function<Group, Number> value) {
        Map<Map<String, String>, Number> series = new HashMap<>();
        handled.forEach(name -> series.put(Map.of(NAME, name), 0));
        groups.forEach(group -> series.put(Map.of(NAME, group.name()), value.apply(group)));
        return series;
    }
}
