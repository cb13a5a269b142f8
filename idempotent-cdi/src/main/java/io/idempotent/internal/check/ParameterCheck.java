// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.lang.reflect.Parameter;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.WhenSucceeded;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.MethodParameters;
import io.idempotent.internal.declaration.ProblemReport;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.value.key.ContentParts;
import io.idempotent.internal.value.key.KeyTemplate;

/** Reports a method whose replay would look like a success, although it ignores one of the call's arguments. */
final class ParameterCheck {
    private static final String GENERATED_VALUE = "jakarta.persistence.GeneratedValue";

    private ParameterCheck() {}

    static void check(BeanMethod method, Definition definition, KeyTemplate keys, ProblemReport check) {
        if (definition.hasPeriod() || definition.whenSucceeded() != WhenSucceeded.REPLAY) {
            return;
        }
        List<Integer> outsideKey = MethodParameters.withData(method).stream()
                .filter(index -> !keys.keyReads(index))
                .toList();
        // A content key has a check and a remedy of its own.
        if (!definition.isPayloadDeclared() && !definition.takesCallersKey() && new ContentParts(keys).isEmpty()) {
            requirePayload(method, outsideKey, check);
        }
        if (method.result() == void.class && !method.servesRequests()) {
            warnOfGeneratedIds(method, keys, check);
        }
    }

    private static void requirePayload(BeanMethod method, List<Integer> unread, ProblemReport check) {
        Parameter[] parameters = method.method().getParameters();
        String expressions = unread.stream()
                .map(index -> "\"#{" + parameters[index].getName() + "}\"")
                .collect(Collectors.joining(", "));
        boolean hasNames = Stream.of(parameters).allMatch(Parameter::isNamePresent);
        String comparing = hasNames
                ? "Add payload = " + (unread.size() == 1 ? expressions : "{" + expressions + "}")
                : "Compile with -parameters, and list the values in 'payload'";
        List<Integer> opaque = unread.stream()
                .filter(index -> !ContentParts.isComparable(parameters[index].getParameterizedType()))
                .toList();
        if (!opaque.isEmpty()) {
            comparing = "A payload cannot read " + MethodParameters.describe(method, opaque)
                    + " as a whole, so pass the content as a byte[] or a string, and list the values in 'payload'";
        }
        check.rejectIf(
                !unread.isEmpty(),
                Message.PARAMETER_IGNORED,
                "a call with a known key and another " + MethodParameters.describe(method, unread)
                        + " would count as a duplicate, and its work would be lost. " + comparing
                        + " to reject such a call, or payload = {} if the key alone identifies the work."
                        + " Existing records stay valid in both cases");
    }

    /**
     * This is a guess, even at run time: the library cannot see whether the caller reads an id that the method has
     * assigned. An entity whose id the key or the payload reads is already stored.
     */
    private static void warnOfGeneratedIds(BeanMethod method, KeyTemplate keys, ProblemReport check) {
        List<Class<?>> types = method.parameterTypes().toList();
        List<Integer> entities = MethodParameters.withData(method).stream()
                .filter(index -> hasGeneratedId(types.get(index)) && !keys.readsGeneratedId(index, types.get(index)))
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

    private static boolean hasGeneratedId(Class<?> type) {
        return Stream.concat(DeclaredTypes.fieldsBelowJdk(type), DeclaredTypes.methodsInHierarchy(type))
                .flatMap(member -> Stream.of(member.getAnnotations()))
                .anyMatch(annotation -> annotation.annotationType().getName().equals(GENERATED_VALUE));
    }
}
