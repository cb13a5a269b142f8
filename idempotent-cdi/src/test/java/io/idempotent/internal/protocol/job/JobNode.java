// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.job;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.idempotent.TransactionBoundary;
import io.idempotent.internal.protocol.attempt.EventPublisher;
import io.idempotent.internal.protocol.attempt.Renewals;
import io.idempotent.internal.protocol.call.CallDriver;
import io.idempotent.internal.protocol.call.Drivers;
import io.idempotent.internal.protocol.call.ManualTicker;
import io.idempotent.internal.protocol.call.TestOperations;
import io.idempotent.internal.protocol.call.Waiters;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.store.memory.MemoryStore;
import io.idempotent.internal.support.timer.Schedule;
import io.idempotent.internal.value.outcome.OutcomeFormat;
import io.idempotent.internal.value.result.JsonbResultCodec;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Reservation;
import io.idempotent.testing.Release;

/** A simulated node with one job. Nodes share a store and a manual clock. */
interface JobNode {
    Digest DIGEST = new Digest(Bytes.of(new byte[Digest.LENGTH]));
    Reservation.Origin ORIGIN = new Reservation.Origin(Optional.empty(), "job", "job");
    OutcomeFormat VOID = new OutcomeFormat("job", new JsonbResultCodec(), void.class, 100, List.of());

    /** Calls the job as a timer does. The method runs unless the call is skipped. */
    void fire(Schedule schedule, Callable<Object> method) throws Exception;

    static Call call(String period, IdempotencyStore store) {
        return new Call(
                TestOperations.of(
                        "job", store, VOID, TransactionBoundary.CALLERS, Map.of("period", period, "lease", "1d")),
                DIGEST,
                Fingerprint.NONE,
                ORIGIN);
    }

    /** Returns the timer of a call that asks the store as soon as it has read its schedule. */
    static Schedule.Source createTimer(int id, String declaration, Instant askedAt) {
        return new Schedule.Source(id, declaration, askedAt, InstantSource.fixed(askedAt), false);
    }

    /** Starts a node with today's code. */
    static JobNode of(String period, IdempotencyStore store, ManualTicker ticker) {
        Drivers drivers = new Drivers(
                Optional::empty,
                new Renewals(ticker, Runnable::run),
                new Waiters(1, ticker::advance, ticker),
                Runnable::run,
                ticker,
                EventPublisher.NONE,
                Optional::empty);
        Call call = call(period, store);
        return (schedule, method) -> drivers.sync()
                .call(
                        call.on(schedule),
                        CallDriver.Caller.UNKNOWN,
                        attempt -> drivers.sync().inside(attempt.orElseThrow(), method));
    }

    /** Loads the internal classes of release 1.1.0 from its jar. The API and the SPI are shared with today's code. */
    final class OldRelease extends URLClassLoader {
        private static final String INTERNAL = "io.idempotent.internal.";

        OldRelease() throws MalformedURLException {
            super(
                    new URL[] {
                        Release.project()
                                .resolve("src-it/releases/1.1.0/idempotent-cdi.jar")
                                .toUri()
                                .toURL()
                    },
                    JobNode.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(INTERNAL)) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }

        /** Starts a node with the code of the release. */
        JobNode node(Duration period, MemoryStore store, ManualTicker ticker) throws Exception {
            Executor direct = Runnable::run;
            Object drivers = create(
                    "call.Drivers",
                    (Supplier<?>) Optional::empty,
                    create("call.Renewals", ticker, direct),
                    create("call.Waiters", 1, (Consumer<Duration>) ticker::advance, ticker),
                    direct,
                    ticker,
                    type("call.EventPublisher").getField("NONE").get(null));
            Object sync = invoke(drivers, "sync");
            Object call = create("call.Call", operation(period, store), DIGEST, Fingerprint.NONE, ORIGIN);
            return (schedule, method) -> invoke(
                    sync,
                    "call",
                    invoke(
                            call,
                            "on",
                            create(
                                    "platform.Schedule",
                                    schedule.untilNext(),
                                    schedule.interval(),
                                    schedule.isCalendar())),
                    type("call.CallDriver$Caller").getField("UNKNOWN").get(null),
                    Proxy.newProxyInstance(
                            this,
                            new Class<?>[] {type("call.CallDriver$Invocation")},
                            (proxy, proceed, attempt) ->
                                    invoke(sync, "inside", ((Optional<?>) attempt[0]).orElseThrow(), method)));
        }

        private Object operation(Duration period, MemoryStore store) throws Exception {
            Object settings =
                    invoke(type("settings.SettingsReader"), "read", (Function<String, ?>) any -> Optional.empty());
            Map<String, Object> members = Map.of("name", "job", "period", period.toString(), "lease", "1d");
            return create(
                    "call.Operation",
                    invoke(type("call.Definition"), "ofProgram", "a test", members, settings, new ArrayList<>()),
                    Proxy.newProxyInstance(
                            this,
                            new Class<?>[] {IdempotencyStore.class, type("call.JobStore")},
                            (proxy, method, arguments) -> method.getName().equals("sinceExpiry")
                                    ? store.lastRun(DIGEST)
                                            .map(run -> run.remaining().negated())
                                    : MemoryStore.class
                                            .getMethod(method.getName(), method.getParameterTypes())
                                            .invoke(store, arguments)),
                    create(
                            "result.OutcomeFormat",
                            "job",
                            create("result.JsonbResultCodec"),
                            void.class,
                            100,
                            List.of()),
                    TransactionBoundary.CALLERS,
                    invoke(type("key.KeyTemplate"), "none"),
                    false,
                    create("call.AsyncCommit", false));
        }

        private Class<?> type(String name) throws ClassNotFoundException {
            return loadClass(INTERNAL + name);
        }

        private Object create(String name, Object... arguments) throws Exception {
            Constructor<?> constructor = Arrays.stream(type(name).getDeclaredConstructors())
                    .filter(candidate -> accepts(candidate.getParameterTypes(), arguments))
                    .findFirst()
                    .orElseThrow();
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        }

        /** Calls a public method of an object, or a static one if the target is a class. */
        private static Object invoke(Object target, String name, Object... arguments) throws Exception {
            Method method = Arrays.stream((target instanceof Class<?> type ? type : target.getClass()).getMethods())
                    .filter(candidate ->
                            candidate.getName().equals(name) && accepts(candidate.getParameterTypes(), arguments))
                    .findFirst()
                    .orElseThrow();
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException thrown) {
                if (thrown.getCause() instanceof Error error) {
                    throw error;
                }
                throw (Exception) thrown.getCause();
            }
        }

        private static boolean accepts(Class<?>[] types, Object[] arguments) {
            return types.length == arguments.length
                    && IntStream.range(0, types.length)
                            .allMatch(i -> types[i].isPrimitive() || types[i].isInstance(arguments[i]));
        }
    }
}
