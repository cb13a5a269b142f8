// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import jakarta.enterprise.inject.spi.CDI;

import io.idempotent.KeyType;
import io.idempotent.Refusal;
import io.idempotent.jaxrs.internal.openapi.DocumentedMethod;
import io.idempotent.spi.Attempts;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.PathItem;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;

/**
 * Documents the key's header and the refusals on every guarded operation of an OpenAPI document. What the application
 * documents itself stays. MicroProfile OpenAPI loads it by the property {@code mp.openapi.filter}, which this module's own
 * configuration sets; without MicroProfile OpenAPI nothing does. An application with a filter of its own extends this one
 * and calls {@code super.filterOpenAPI}.
 *
 * <p>Methods of sub-resources are left out, and so are resource classes without a scope on servers that do not show them.
 */
public class OpenApiFilter implements OASFilter {
    private static final int LONGEST_KEY = 255;
    private static final Set<Refusal> OF_MINTING = EnumSet.of(Refusal.TOKEN_RATE, Refusal.FOREIGN_PAGE);
    private static final Set<Refusal> OF_TOKENS = EnumSet.of(Refusal.TOKEN_INVALID, Refusal.TOKEN_EXPIRED);

    /** For MicroProfile OpenAPI. */
    public OpenApiFilter() {
        // Nothing is kept between documents.
    }

    /** Where documents are made before there is an application, as at build time, nothing is known. */
    @Override
    public void filterOpenAPI(OpenAPI document) {
        if (document.getPaths() == null) {
            return;
        }
        // Only operators learn that these are there.
        document.getPaths().getPathItems().keySet().stream()
                .filter(path -> path.contains("/idempotent/{place}"))
                .toList()
                .forEach(document.getPaths()::removePathItem);
        Attempts attempts;
        try {
            attempts = CDI.current().select(Attempts.class).get();
        } catch (IllegalStateException tooEarly) {
            return;
        }
        Map<String, PathItem> paths = document.getPaths().getPathItems();
        attempts.guardedClasses().stream()
                .flatMap(type -> DocumentedMethod.of(type).stream())
                .forEach(method -> at(method, paths)
                        .ifPresent(operation -> document(
                                operation, method.type(), attempts.settings().keyHeader())));
    }

    /** The shortest path that fits: a longer one belongs to a class below another path. */
    private static Optional<Operation> at(DocumentedMethod method, Map<String, PathItem> paths) {
        return paths.keySet().stream()
                .filter(method::isAt)
                .min(Comparator.comparingInt(String::length))
                .flatMap(path -> Optional.ofNullable(paths.get(path)))
                .flatMap(item -> item.getOperations().entrySet().stream()
                        .filter(operation ->
                                operation.getKey().name().equals(method.verb().toUpperCase(Locale.ROOT)))
                        .map(Map.Entry::getValue)
                        .findFirst());
    }

    private static void document(Operation operation, KeyType type, String header) {
        if (operation.getParameters() == null
                || operation.getParameters().stream().noneMatch(known -> header.equalsIgnoreCase(known.getName()))) {
            operation.addParameter(key(type, header));
        }
        if (operation.getResponses() == null) {
            operation.responses(OASFactory.createAPIResponses());
        }
        refusals(type).forEach((status, text) -> {
            if (!operation.getResponses().hasAPIResponse(status)) {
                operation
                        .getResponses()
                        .addAPIResponse(
                                status,
                                OASFactory.createAPIResponse()
                                        .description(text)
                                        .content(OASFactory.createContent()
                                                .addMediaType(
                                                        "application/problem+json", OASFactory.createMediaType())));
            }
        });
    }

    private static Parameter key(KeyType type, String header) {
        return OASFactory.createParameter()
                .name(header)
                .in(Parameter.In.HEADER)
                .required(type != KeyType.OPTIONAL_HEADER)
                .description(
                        type == KeyType.TOKEN
                                ? "A one-time token that this API gave out. One token runs one request once."
                                : "A key that stands for this request, the same on every repetition of it.")
                .schema(OASFactory.createSchema()
                        .type(Schema.SchemaType.STRING)
                        .minLength(1)
                        .maxLength(LONGEST_KEY));
    }

    /** What each refusal says, by its status; but not the server's own faults. */
    private static Map<String, String> refusals(KeyType type) {
        return Arrays.stream(Refusal.values())
                .filter(refusal -> refusal.status() != 500 && !OF_MINTING.contains(refusal))
                .filter(refusal -> type == KeyType.TOKEN || !OF_TOKENS.contains(refusal))
                .collect(Collectors.groupingBy(
                        refusal -> String.valueOf(refusal.status()),
                        TreeMap::new,
                        Collectors.mapping(Refusal::detail, Collectors.joining(" "))));
    }
}
