// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.ticks;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.concurrent.Callable;

import jakarta.interceptor.InterceptorBinding;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

/** Prints each call of a job, and each run that commits, for {@code JobOutagesIT}. Times are epoch milliseconds. */
public final class TickLog {
    /** The time between two ticks of every repeating job. */
    public static final long GAP = 2000;

    private static final ThreadLocal<Call> CURRENT = new ThreadLocal<>();

    private TickLog() {}

    /** Binds the interceptor that passes a scheduler's calls to {@link #call}. */
    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Logged {}

    /** Responds once the node has started. */
    @Path("ready")
    public static class Ready {
        @GET
        public String get() {
            return "ready";
        }
    }

    private record Call(String job, long begin, long next) {
        void print(String kind, long nextInMethod) {
            System.out.println("TICK %s %s %d %d %d %d."
                    .formatted(kind, job, begin, System.currentTimeMillis(), next, nextInMethod));
        }
    }

    /** Surrounds the library's interceptors. The scheduler has reported {@code next} as its next tick. */
    public static Object call(String job, long next, Callable<Object> invocation) throws Exception {
        Call call = new Call(job, System.currentTimeMillis(), next);
        CURRENT.set(call);
        try {
            return invocation.call();
        } finally {
            CURRENT.remove();
            call.print("call", next);
        }
    }

    /** Is the work of a job, to which the scheduler now reports {@code next} as its next tick. */
    public static void run(TransactionSynchronizationRegistry transaction, long next) {
        Call call = CURRENT.get();
        transaction.registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {}

            @Override
            public void afterCompletion(int status) {
                call.print(status == Status.STATUS_COMMITTED ? "run" : "rollback", next);
            }
        });
    }
}
