// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.quarkus;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Optional;

import io.idempotent.internal.server.Product;
import io.idempotent.internal.support.types.DeclaredTypes;

/**
 * Detects event-loop threads, which must not block. Of the supported servers, only Quarkus has an event loop. This
 * class is thread-safe.
 *
 * <p>Products: Quarkus 3.33. Test: {@code QuarkusIT.eventLoop}.
 */
public final class EventLoop {
    private static final String CONTROL = "io.quarkus.runtime.BlockingOperationControl";

    private final Optional<MethodHandle> mayBlock = mayBlock();

    /** Returns whether the calling thread is an event loop, and so must not block. */
    public boolean isCurrentThread() {
        try {
            return mayBlock.isPresent() && !(boolean) mayBlock.get().invokeExact();
        } catch (Throwable failed) {
            throw new IllegalStateException(CONTROL + " does not report whether a thread may block", failed);
        }
    }

    /**
     * Returns whether the calling thread belongs to Netty, including a shaded copy of Netty. Such a thread may be the
     * one that reads the store's replies, so it must not wait for them.
     */
    public static boolean isNettyThread() {
        return DeclaredTypes.superclasses(Thread.currentThread().getClass()).stream()
                .anyMatch(type -> type.getName().endsWith(".FastThreadLocalThread"));
    }

    public static void checkNames() {
        new Product("Quarkus", "a synchronous idempotent method can block an event loop without error 140")
                .expect(EventLoop.class.getClassLoader(), "io.quarkus.runtime.StartupEvent", List.of(CONTROL));
    }

    private static Optional<MethodHandle> mayBlock() {
        try {
            Class<?> control = Class.forName(CONTROL, true, EventLoop.class.getClassLoader());
            return Optional.of(MethodHandles.publicLookup()
                    .findStatic(control, "isBlockingAllowed", MethodType.methodType(boolean.class)));
        } catch (ClassNotFoundException otherServer) {
            return Optional.empty();
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException(CONTROL + " of this version of Quarkus is not known", changed);
        }
    }
}
