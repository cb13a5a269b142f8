// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * One way to call an application.
 *
 * @param name in the report
 * @param messages how many one call delivers
 * @param runs how often one call must run the work
 */
record Way(String name, int messages, int runs, Load.Work work) {
    static final int BATCH = 50;

    private static final int REPEATED_KEYS = 100;

    /** A call with a key. */
    interface Call {
        void with(String key) throws Exception;
    }

    /** A call with many keys. */
    interface BatchCall {
        void with(List<String> keys) throws Exception;
    }

    static Way first(String name, Call call) {
        return new Way(name, 1, 1, (caller, number) -> call.with(newKey()));
    }

    static Way batch(String name, BatchCall call) {
        return new Way(name, BATCH, BATCH, (caller, number) -> call.with(newKeys(BATCH)));
    }

    /** Makes the first calls now, and repeats them when it is measured. */
    static Way duplicate(String name, Call call) throws Exception {
        List<String> keys = newKeys(REPEATED_KEYS);
        for (String key : keys) {
            call.with(key);
        }
        return new Way(
                name,
                1,
                0,
                (caller, number) ->
                        call.with(keys.get(ThreadLocalRandom.current().nextInt(keys.size()))));
    }

    /** All by turns, so that the code which they share is compiled for all of them. */
    static void warmUp(List<Way> ways) throws Exception {
        Load.warmUp(3, (caller, number) -> {
            Way way = ways.get((int) (number % ways.size()));
            if (way.messages == 1 || number / ways.size() % 10 == 0) {
                way.work.call(caller, number);
            }
        });
    }

    /** Returns the same way in the previous release, which makes this call. */
    Way inPreviousRelease(Callable<?> call) {
        return new Way(name + ", in " + PreviousRelease.VERSION, messages, runs, (caller, number) -> call.call());
    }

    Way timed(Latencies latencies) {
        return new Way(name, messages, runs, (caller, number) -> {
            long begin = System.nanoTime();
            work.call(caller, number);
            latencies.add(System.nanoTime() - begin);
        });
    }

    /** Fails if the work ran twice for a key, or not at all. */
    Load.Done measure(LongSupplier executions, Load load) throws Exception {
        long before = executions.getAsLong();
        Load.Done done = load.run(work);
        long ran = executions.getAsLong() - before;
        if (ran != done.calls() * runs) {
            throw new IllegalStateException(name + " ran " + ran + " times in " + done.calls() + " calls");
        }
        return new Load.Done(done.calls() * messages, done.nanos());
    }

    static List<String> newKeys(int count) {
        return Stream.generate(Way::newKey).limit(count).toList();
    }

    private static String newKey() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }
}
