// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import io.idempotent.internal.changes.DeployedOperation;
import io.idempotent.internal.deployment.BeanMethod;
import io.idempotent.internal.key.Shapes;
import io.idempotent.internal.operation.Definition;
import io.idempotent.internal.operation.Operation;
import io.idempotent.internal.types.DeclaredTypes;

/** The lines that describe one operation. Applications check them in, so their wording must not change. */
final class OperationShape {
    private OperationShape() {}

    static List<String> lines(DeployedOperation deployed, boolean hasTenants) {
        Operation operation = deployed.operation();
        Definition definition = operation.definition();
        List<String> key = new ArrayList<>();
        if (hasTenants) {
            key.add("tenant");
        }
        if (definition.includePrincipal() || definition.isForRequests()) {
            key.add("principal");
        }
        List<String> payload = Shapes.ofPayload(operation.keys());
        String result = ResultShape.of(deployed.result());
        if (definition.isForRequests()) {
            key.add(definition.type().name());
            payload = Stream.concat(
                            Stream.of("the request"), deployed.method().stream().flatMap(OperationShape::comparison))
                    .toList();
            result = "the response";
        } else if (deployed.method().isEmpty()) {
            key.add("set by each call");
            payload = List.of("set by each call");
        } else {
            key.addAll(Shapes.ofKey(operation.keys()));
        }
        List<String> lines = new ArrayList<>(List.of(
                "store: " + store(deployed),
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
        return Stream.<AnnotatedElement>concat(
                        Stream.of(method.method()), DeclaredTypes.hierarchy(method.beanClass()).stream())
                .flatMap(element -> ResultShape.annotation(element, "RequestComparison").stream())
                .flatMap(annotation -> Stream.of("headers", "cookies", "ignoredFields")
                        .flatMap(attribute -> Arrays.stream((String[]) ResultShape.attribute(annotation, attribute))
                                .map(name -> attribute + " " + name)))
                .distinct()
                .sorted();
    }

    /** In memory, the declaration is all that tells which store production uses. */
    private static String store(DeployedOperation deployed) {
        if (deployed.operation().store().completesInTransaction()) {
            return "database";
        }
        return switch (deployed.operation().definition().durability()) {
            case AUTO -> "default";
            case VOLATILE -> "volatile";
            case DURABLE, CLAIMED -> "database";
        };
    }
}
