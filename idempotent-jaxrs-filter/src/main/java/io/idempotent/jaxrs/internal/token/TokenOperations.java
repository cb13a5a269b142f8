// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.token;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.KeyType;
import io.idempotent.internal.cdi.HttpBridge;
import io.idempotent.internal.support.settings.Binding;
import io.idempotent.jaxrs.internal.replay.Resource;

/** Knows whether an application has an operation with one-time tokens, and so needs their endpoint. Thread-safe. */
public final class TokenOperations {
    private final HttpBridge bridge;
    private volatile boolean isFound;
    private volatile boolean areBeansSearched;

    private TokenOperations(HttpBridge bridge) {
        this.bridge = bridge;
    }

    public static TokenOperations of(HttpBridge bridge) {
        return bridge.shared(TokenOperations.class, () -> new TokenOperations(bridge));
    }

    /** Returns whether a method of these classes takes a token. */
    public static boolean areIn(Collection<Class<?>> classes) {
        return classes.stream()
                .anyMatch(type -> Stream.of(type.getMethods()).anyMatch(method -> takesToken(method, type)));
    }

    /** Adds a resource method that JAX-RS has configured, because a server may hide its class from CDI. */
    public void add(Resource resource) {
        if (takesToken(resource.method(), resource.type())) {
            isFound = true;
        }
    }

    /** Searches the beans, too, because JAX-RS may configure a sub-resource only for its first request. */
    public boolean exist() {
        if (!isFound && !areBeansSearched && areIn(bridge.guardedClasses())) {
            isFound = true;
        }
        areBeansSearched = true;
        return isFound;
    }

    private static boolean takesToken(Method method, Class<?> type) {
        return Binding.inRequest(method, type).equals(Optional.of(KeyType.TOKEN));
    }
}
