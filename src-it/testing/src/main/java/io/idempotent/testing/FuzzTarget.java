// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.lang.management.ManagementFactory;
import java.util.HexFormat;
import java.util.List;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Test;

/**
 * The fuzz test of a parser. Every build checks seeded mutations of valid inputs; {@code -Dfuzz.seconds} also runs
 * Jazzer. A subclass is named {@code ...FuzzTest} and has a constructor without parameters.
 */
public abstract class FuzzTarget {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** For subclasses. */
    protected FuzzTarget() {}

    /**
     * The inputs that mutations start from.
     *
     * @return at least one valid input
     * @throws Exception if they cannot be made
     */
    protected abstract List<byte[]> seeds() throws Exception;

    /**
     * Parses an input and asserts what must hold. It catches the parser's documented error and nothing else.
     *
     * @param input any bytes
     * @throws Exception if the parser has a bug
     */
    protected abstract void check(byte[] input) throws Exception;

    /**
     * The number of seeded mutations.
     *
     * @return as many as take about a second
     */
    protected int mutations() {
        return 5_000;
    }

    /**
     * The memory limit of one {@link #check}.
     *
     * @return how many bytes it may allocate, garbage included
     */
    protected long maxAllocation() {
        return 32L * 1024 * 1024;
    }

    @Test
    final void anyInput_isParsedOrRejected_inBoundedMemory() throws Exception {
        List<byte[]> seeds = seeds();
        warmUp();
        Mutations mutations = new Mutations(seeds, Long.getLong("fuzz.seed", 1));
        for (int i = 0; i < mutations(); i++) {
            byte[] input = mutations.next();
            try {
                checkBounded(input);
            } catch (Exception | AssertionError | VirtualMachineError failure) {
                throw new AssertionError(
                        "Mutation " + i + " failed: " + HexFormat.of().formatHex(input), failure);
            }
        }
        Integer seconds = Integer.getInteger("fuzz.seconds");
        if (seconds != null) {
            JazzerRun.run(getClass(), seeds, seconds);
        }
    }

    /** Checks the seeds without a memory limit, because class loading allocates, too. {@link JazzerEntry} also calls it. */
    public final void warmUp() throws Exception {
        for (byte[] seed : seeds()) {
            check(seed);
        }
    }

    /** An input can be the first to load a class, which Jazzer then instruments. Only the parser's own allocation repeats. */
    public final void checkBounded(byte[] input) throws Exception {
        if (allocation(input) > maxAllocation()) {
            long allocated = allocation(input);
            if (allocated > maxAllocation()) {
                throw new AssertionError(input.length + " bytes of input allocated " + allocated + " bytes");
            }
        }
    }

    private long allocation(byte[] input) throws Exception {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        check(input);
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }
}
