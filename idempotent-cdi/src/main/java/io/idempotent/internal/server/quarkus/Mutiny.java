// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.quarkus;

import java.lang.reflect.Method;
import java.lang.reflect.TypeVariable;
import java.util.concurrent.Callable;

import io.idempotent.internal.support.settings.ServerLookup;
import org.jspecify.annotations.Nullable;

/**
 * Detects Mutiny by class name, so that {@link Unis} is loaded only if Mutiny is on the class path.
 *
 * <p>Products: Mutiny 3.1. Test: {@code WithoutLibrariesTest}.
 */
public final class Mutiny {
    private static final String UNI = "io.smallrye.mutiny.Uni";

    static final boolean IS_PRESENT = ServerLookup.hasClass(UNI);

    private Mutiny() {}

    /**
     * Wraps the invocation of a method, like an interceptor. If the method returns a {@code Uni}, the wrapper gets a
     * {@code CompletionStage} from the {@code Callable} instead, and must return one.
     */
    @FunctionalInterface
    public interface Around {
        @Nullable
        Object apply(Callable<@Nullable Object> method) throws Exception;
    }

    public static boolean returnsUni(Method method) {
        return method.getReturnType().getName().equals(UNI) && !(method.getGenericReturnType() instanceof TypeVariable);
    }
}
