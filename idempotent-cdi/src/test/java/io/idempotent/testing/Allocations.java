// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.lang.management.ManagementFactory;

import com.sun.management.ThreadMXBean;

/** Measures work by the memory that it allocates, which does not depend on how busy the machine is. */
public final class Allocations {
    private Allocations() {}

    /** Returns the bytes that a second run of the work allocates. The first run loads classes and fills caches. */
    public static long of(Runnable work) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        work.run();
        long before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
