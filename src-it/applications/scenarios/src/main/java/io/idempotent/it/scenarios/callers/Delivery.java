// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.naming.InitialContext;
import javax.naming.NamingException;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.KeyedCall.Action;
import io.idempotent.it.scenarios.callers.Route.Call;
import io.idempotent.it.scenarios.callers.Route.Caller;
import io.idempotent.it.scenarios.callers.Route.Fault;
import io.idempotent.it.scenarios.callers.Route.Writes;
import org.jspecify.annotations.Nullable;

/** One delivery of an event: the fault that it stages, and a report of what the application saw. */
@RequestScoped
public class Delivery {
    private static final Map<Order, List<String>> REPORTS = new ConcurrentHashMap<>();

    @Inject
    Instance<TransactionSynchronizationRegistry> registries;

    private final List<String> report = new CopyOnWriteArrayList<>();
    private @Nullable Order order;

    /** What the sender asks for. The number counts the deliveries of the event. */
    record Order(Route route, Fault fault, String event, int number) {
        static Order parse(String text) {
            String[] parts = text.split("/", -1);
            return new Order(
                    new Route(Caller.valueOf(parts[0]), Call.valueOf(parts[1]), Writes.valueOf(parts[2])),
                    Fault.valueOf(parts[3]),
                    parts[4],
                    Integer.parseInt(parts[5]));
        }
    }

    void begin(Order given) {
        order = given;
        REPORTS.put(given, report);
    }

    Order order() {
        return Objects.requireNonNull(order);
    }

    Route route() {
        return order().route();
    }

    /** Returns the name of a row that only this delivery writes. */
    String item(String role) {
        return order().event() + ":" + order().number() + ":" + role;
    }

    /** Returns whether one of these faults happens now. */
    boolean stages(Fault... faults) {
        return List.of(faults).contains(order().fault()) && report.add("staged");
    }

    void note(String line) {
        report.add(line);
    }

    /** Runs work, and reports its exception instead of throwing it. */
    public void attempt(String role, Action work) {
        try {
            work.run();
        } catch (Exception failure) {
            failed(role, failure);
        }
    }

    void failed(String role, Throwable failure) {
        note("failed " + role + ": "
                + Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .limit(8)
                        .map(cause -> cause.toString().replace('\n', ' '))
                        .collect(Collectors.joining(" < ")));
    }

    /** Returns an empty report if the delivery reached no method. */
    static String takeReport(Order order) {
        return String.join("\n", Objects.requireNonNullElse(REPORTS.remove(order), List.<String>of()));
    }

    @SuppressWarnings("BanJNDI") // The name is a constant.
    TransactionSynchronizationRegistry transaction() throws NamingException {
        return registries.isResolvable()
                ? registries.get()
                : InitialContext.doLookup("java:comp/TransactionSynchronizationRegistry");
    }

    /** Registers callbacks with the present transaction. The second one learns whether it has committed. */
    void atCompletion(Runnable before, Consumer<Boolean> after) throws NamingException {
        transaction().registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {
                before.run();
            }

            @Override
            public void afterCompletion(int status) {
                after.accept(status == Status.STATUS_COMMITTED);
            }
        });
    }
}
