// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.internal.check.MethodCheck;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.DeployedOperation;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.value.key.KeyTemplate;
import io.idempotent.internal.value.key.Shapes;

/** The lines that describe one operation. Applications check them in, so their wording must not change. */
final class OperationShape {
    private OperationShape() {}

    static List<String> lines(DeployedOperation deployed, boolean hasTenants) {
        Operation operation = deployed.operation();
        String store = operation.recordsInTransaction() ? "database" : store(operation.definition());
        return lines(operation.definition(), deployed.keys(), deployed.result(), deployed.method(), store, hasTenants);
    }

    /** Describes a method that is not deployed, with the lines that it has on a server. */
    static List<String> lines(BeanMethod method, Definition definition, boolean hasTenants) {
        return lines(
                definition,
                MethodCheck.keys(method, definition),
                method.result(),
                Optional.of(method),
                store(definition),
                hasTenants);
    }

    private static List<String> lines(
            Definition definition,
            KeyTemplate keys,
            Type resultType,
            Optional<BeanMethod> method,
            String store,
            boolean hasTenants) {
        List<String> key = new ArrayList<>();
        if (hasTenants) {
            key.add("tenant");
        }
        if (definition.hasKeysPerCaller()) {
            key.add("principal");
        }
        List<String> payload = Shapes.ofPayload(keys);
        String result = ResultShape.of(resultType);
        if (definition.isForRequests()) {
            key.add(definition.type().name());
            payload = Stream.concat(Stream.of("the request"), method.stream().flatMap(OperationShape::comparison))
                    .toList();
            result = "the response";
        } else if (method.isEmpty()) {
            key.add("set by each call");
            payload = List.of("set by each call");
        } else {
            key.addAll(Shapes.ofKey(keys));
        }
        List<String> lines = new ArrayList<>(List.of(
                "store: " + store,
                "key: " + String.join(", ", key),
                "payload: " + (payload.isEmpty() ? "none" : String.join(", ", payload)),
                "result: " + result));
        definition.datasource().ifPresent(name -> lines.add("datasource: " + name));
        definition.replayOn().stream()
                .map(type -> "replays: " + type.getName())
                .sorted()
                .forEach(lines::add);
        return lines;
    }

    /** What {@code @RequestComparison} on the method and on its classes adds to the fingerprint, or excludes from it. */
    private static Stream<String> comparison(BeanMethod method) {
        Stream<AnnotatedElement> places =
                Stream.concat(Stream.of(method.method()), DeclaredTypes.hierarchy(method.beanClass()).stream());
        return places.flatMap(place -> ResultShape.annotation(place, "RequestComparison").stream())
                .flatMap(annotation -> entriesOf(annotation).stream())
                .distinct()
                .sorted();
    }

    private static List<String> entriesOf(Annotation requestComparison) {
        List<String> entries = new ArrayList<>();
        for (String attribute : List.of("headers", "cookies", "ignoredFields")) {
            for (String name : (String[]) ResultShape.attribute(requestComparison, attribute)) {
                entries.add(attribute + " " + name);
            }
        }
        return entries;
    }

    /** In memory, the declaration is all that tells which store production uses. */
    private static String store(Definition definition) {
        return switch (definition.durability()) {
            case AUTO -> "default";
            case VOLATILE -> "volatile";
            case DURABLE, CLAIMED -> "database";
        };
    }
}
