// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.lang.reflect.Parameter;
import java.util.List;

import io.idempotent.WhenSucceeded;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.MethodParameters;
import io.idempotent.internal.declaration.ProblemReport;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.types.GeneratedIds;
import io.idempotent.internal.value.key.ContentParts;
import io.idempotent.internal.value.key.KeyTemplate;
import io.idempotent.internal.value.key.UnreadValues;

/** Reports a method whose replay would look like a success, although it ignores a value of the call's arguments. */
final class ParameterCheck {
    private ParameterCheck() {}

    static void check(BeanMethod method, Definition definition, KeyTemplate keys, ProblemReport check) {
        if (definition.hasPeriod() || definition.whenSucceeded() != WhenSucceeded.REPLAY) {
            return;
        }
        if (!definition.isPayloadDeclared() && !definition.takesCallersKey()) {
            requirePayload(method, keys, check);
        }
        if (method.result() == void.class && !method.servesRequests()) {
            warnOfGeneratedIds(method, keys, check);
        }
    }

    /** The message has no list to paste, because only the application knows which values a true retry can change. */
    private static void requirePayload(BeanMethod method, KeyTemplate keys, ProblemReport check) {
        Parameter[] parameters = method.method().getParameters();
        // A parameter that a content key leaves out has a check and a remedy of its own.
        boolean isContentKey = !new ContentParts(keys).isEmpty();
        List<String> unread = MethodParameters.withData(method).stream()
                .filter(index -> !isContentKey || keys.keyReads(index))
                .flatMap(index -> UnreadValues.of(keys, index, parameters[index], method.beanClass()))
                .toList();
        check.rejectIf(
                !unread.isEmpty(),
                Message.PARAMETER_IGNORED,
                "the key does not read " + String.join(", ", unread)
                        + ". A call with a known key and other values would count as a duplicate, and its work would be"
                        + " lost. To reject such a call, list the values that define the work in 'payload'. A time or a"
                        + " signature does not belong there, because a true retry changes it. Write payload = {} if"
                        + " the key alone identifies the work. Existing records stay valid in both cases");
    }

    /**
     * This is a guess, even at run time: the library cannot see whether the caller reads an id that the method has
     * assigned. An entity whose id the key or the payload reads is already stored.
     */
    private static void warnOfGeneratedIds(BeanMethod method, KeyTemplate keys, ProblemReport check) {
        List<Class<?>> types = method.parameterTypes().toList();
        List<Integer> entities = MethodParameters.withData(method).stream()
                .filter(index ->
                        GeneratedIds.isDeclaredBy(types.get(index)) && !keys.readsGeneratedId(index, types.get(index)))
                .toList();
        check.warnIf(
                !entities.isEmpty(),
                Message.GENERATED_ID_NOT_REPLAYED,
                "if the method persists the entity "
                        + MethodParameters.describe(method, entities)
                        + ", a duplicate would not get its generated id, because it does not run. Return the id or the"
                        + " entity, and let the caller use that result. Suppress this check if no caller reads an id"
                        + " that the method assigns");
    }
}
