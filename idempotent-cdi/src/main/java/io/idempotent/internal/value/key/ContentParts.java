// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.io.File;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.PerClass;
import io.idempotent.internal.value.key.KeyTemplate.Argument;

/**
 * Finds entities and files in the content parts of a key. The server sets an entity's id and an upload's path, so two
 * equal submissions can get different keys.
 *
 * @param keys the key, which need not have a content part
 */
public record ContentParts(KeyTemplate keys) {
    private static final PerClass<Boolean> IS_ENTITY = new PerClass<>(ContentParts::isEntity);

    public boolean isEmpty() {
        return parts().findAny().isEmpty();
    }

    /** Returns whether a parameter of this type is a context or a callback, which tells no submission from another. */
    public static boolean isContext(Type type) {
        return SupportedTypes.isContext(type);
    }

    /** Warns at deployment of what the declared types show. */
    public void checkTypes(BiConsumer<Message, String> warnings) {
        findDeclaredServerState().ifPresent(type -> warn(type, warnings));
    }

    /** Warns of a class that a call has passed, unless {@link #checkTypes} has warned of the operation. */
    void checkValue(Argument part, Class<?> type, BiConsumer<Message, String> warnings) {
        if (isServerState(part, type) && findDeclaredServerState().isEmpty()) {
            warn(type, warnings);
        }
    }

    private Optional<Class<?>> findDeclaredServerState() {
        return parts().flatMap(part ->
                        SupportedTypes.classesIn(part.type()).stream().filter(type -> isServerState(part, type)))
                .findFirst();
    }

    private Stream<Argument> parts() {
        return keys.keyParts().stream()
                .flatMap(part ->
                        part instanceof Argument argument && argument.options().isContent()
                                ? Stream.of(argument)
                                : Stream.empty());
    }

    /** Each request deserializes its own body, so an entity in the body has only the submitted values. */
    private boolean isServerState(Argument part, Class<?> type) {
        return File.class.isAssignableFrom(type)
                || Path.class.isAssignableFrom(type)
                || (!keys.isRequestBody(part) && IS_ENTITY.get(type));
    }

    static boolean isEntity(Class<?> type) {
        return DeclaredTypes.superclasses(type).stream()
                .flatMap(each -> Stream.of(each.getAnnotations()))
                .anyMatch(mark -> mark.annotationType().getName().equals("jakarta.persistence.Entity"));
    }

    private static void warn(Class<?> type, BiConsumer<Message, String> warnings) {
        warnings.accept(
                Message.SERVER_STATE_IN_CONTENT_KEY,
                "the content key has a " + type.getName()
                        + ", which can differ between two equal submissions, so that both run;"
                        + " pass a record of the submitted values, with an id for an entity and a byte[] for a file"
                        + Problem.HIDES_RECORDS);
    }
}
