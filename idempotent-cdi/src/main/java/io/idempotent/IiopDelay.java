// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/**
 * Carries a rejection's retry delay over IIOP. The ORB of Payara 6 cannot write a {@link Duration}, because the package
 * {@code java.time} is closed to its reflection. The delay then travels as an additional last frame of the stack trace.
 *
 * <p>Another field or a {@code writeObject} method would change the exception's repository id, by which a client with
 * another release of the library recognizes the serial form.
 *
 * <p>Products: Payara Server 6.2025. Tests: {@code PayaraIT} in the example {@code soap}.
 */
final class IiopDelay {
    /** The ORB's class that calls {@code writeReplace}, and that inspects each class before the ORB writes it. */
    private static final String ORB_DESCRIPTOR = "com.sun.corba.ee.impl.io.ObjectStreamClass";

    /** The class name of the frame. It is part of the serial form, so it must never change. */
    private static final String FRAME = "io.idempotent.RetryAfter";

    private IiopDelay() {}

    /** Returns whether this thread is serializing for an ORB that cannot write a {@link Duration}. */
    static boolean isNeeded() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> frame.getClassName().equals(ORB_DESCRIPTOR))
                        .anyMatch(frame -> rejectsDuration(frame.getDeclaringClass())));
    }

    private static boolean rejectsDuration(Class<?> descriptor) {
        try {
            descriptor.getMethod("getSerialVersionUID", Class.class).invoke(null, Duration.class);
            return false;
        } catch (ReflectiveOperationException closed) {
            return true;
        }
    }

    static void addTo(Throwable rejection, Duration delay) {
        StackTraceElement[] frames = rejection.getStackTrace();
        StackTraceElement[] extended = Arrays.copyOf(frames, frames.length + 1);
        extended[frames.length] = new StackTraceElement(FRAME, delay.toString(), null, -1);
        rejection.setStackTrace(extended);
    }

    /** Returns the delay that {@link #addTo} has added, if any, and restores the stack trace. */
    static Optional<Duration> takeFrom(Throwable rejection) {
        StackTraceElement[] frames = rejection.getStackTrace();
        int last = frames.length - 1;
        if (last < 0 || !frames[last].getClassName().equals(FRAME)) {
            return Optional.empty();
        }
        rejection.setStackTrace(Arrays.copyOf(frames, last));
        return Optional.of(Duration.parse(frames[last].getMethodName()));
    }
}
