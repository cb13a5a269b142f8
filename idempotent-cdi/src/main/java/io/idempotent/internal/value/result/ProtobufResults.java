// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Optional;

import io.idempotent.internal.support.types.DeclaredTypes;

/**
 * Explains why a result with a protobuf message cannot be stored. JSON-B fails on the internals of the generated class,
 * so its own error would advise changes that the application cannot make.
 */
final class ProtobufResults {
    /** The supertype of all messages. It is given by name, since protobuf is optional. */
    static final String MESSAGE = "com.google.protobuf.MessageLite";

    private ProtobufResults() {}

    /** Returns the cause and the remedy for a result type that has failed, if it is or contains a protobuf message. */
    static Optional<String> explanation(Type result) {
        return ContainedClasses.find(result, ProtobufResults::isStoredAsDeclared, ProtobufResults::messageName)
                .map(name -> "JSON-B cannot store the protobuf message " + name + "; " + remedy(result));
    }

    /** The codec of the manual calls {@code parseFrom} on the declared class, so it handles no other result type. */
    private static String remedy(Type result) {
        boolean isGenerated = result instanceof Class<?> declared
                && messageName(declared).isPresent()
                && DeclaredTypes.methods(declared).stream()
                        .anyMatch(method -> method.getName().equals("parseFrom") && method.getParameterCount() == 1);
        return (isGenerated ? "" : "return one generated message that holds the whole result, and ")
                + "provide the ResultCodec of docs/tasks/rpc.md#grpc";
    }

    private static boolean isStoredAsDeclared(Field field) {
        Class<?> owner = field.getDeclaringClass();
        return !Modifier.isTransient(field.getModifiers())
                && !ResultClasses.hasAdapter(owner)
                && !Visibility.isHidden(owner, field.getName());
    }

    private static Optional<String> messageName(Class<?> type) {
        boolean isMessage = DeclaredTypes.hierarchy(type).stream()
                .anyMatch(each -> each.getName().equals(MESSAGE));
        return isMessage ? Optional.of(type.getName()) : Optional.empty();
    }
}
