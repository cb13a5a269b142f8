// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.support.types.JsonTree;
import io.idempotent.internal.support.types.UnusableValueException;

/**
 * Writes the part of an error message that tells the user how to fix a wrong key or payload expression. The advice
 * proposes a valid expression if the user evidently meant it, or if no other expression is possible. Otherwise the
 * advice lists the candidates. For a payload, it never proposes values that the key already reads, because they could
 * not differ between two calls with the same key.
 */
record Advice(Suggestions suggestions) {
    static final String PASS_CONTENT = "pass its content as a byte[] or a string, and name that parameter too";

    private static final String OTHER_PARAMETER = "let the method take a string or a number that identifies it";

    /** Returns the advice for fixing a wrong key template. */
    String forKey(String text, PartOptions options) {
        if (namesOpaqueValue(text)) {
            return OTHER_PARAMETER;
        }
        List<String> whole = findNamedPaths(text, false).stream()
                .filter(path -> ContentFields.problem(suggestions.typeAt(path)).isEmpty())
                .toList();
        List<String> paths = options.isContent() ? whole : keyPaths(text);
        String byContent = whole.stream()
                .filter(path -> !options.isContent() && !isValid(path, true))
                .map(path -> "use #{content(" + path
                        + ")} with includePrincipal = true, retention = \"5s\", whenInProgress = WAIT and"
                        + " waitLimit = \"20s\" against a double click, or ")
                .findFirst()
                .orElse("");
        return byContent
                + (paths.isEmpty()
                        ? keyCandidates()
                        : write(paths.stream().map(options::around).toList()));
    }

    /**
     * Returns the property paths that a wrong key template probably means. Returns an empty list if that is ambiguous,
     * so that the user must choose.
     */
    List<String> keyPaths(String text) {
        List<String> named = findNamedPaths(text, true);
        if (!named.isEmpty()) {
            return named;
        }
        List<String> all = values().toList();
        return all.size() == 1 && identifies(suggestions.typeAt(all.get(0))) ? all : List.of();
    }

    /**
     * Returns the advice for fixing a wrong payload expression.
     *
     * @param key the property paths that the key already reads, which would add nothing to the payload
     */
    String forPayload(String text, Collection<String> key) {
        Predicate<String> addsToKey = path -> addsTo(key, path);
        List<String> named = findNamedPaths(text, false);
        if (named.stream().anyMatch(addsToKey)) {
            return write(named);
        }
        List<String> candidates = suggestions.parameters().keySet().stream()
                .flatMap(this::payloadPaths)
                .filter(path -> isValid(path, false) && !path.contains(".JMS") && !path.endsWith(".propertyNames"))
                .filter(addsToKey)
                .toList();
        if (candidates.isEmpty()) {
            return "add a parameter with the values that must not change, and name it in 'payload'";
        }
        String proposal = candidates.size() == 1 && suggestions.parameters().containsKey(candidates.get(0))
                ? write(candidates)
                : "list all the values that must not change, out of " + expressions(candidates, ", ");
        return proposal + describeOmissions();
    }

    /** Returns the parameter, or its properties if it cannot be a payload as a whole. */
    private Stream<String> payloadPaths(String parameter) {
        Class<?> type = DeclaredTypes.raw(suggestions.type(parameter));
        boolean isOneValue = isValid(parameter, false) || SupportedTypes.hidesFields(type) || XmlValues.isElement(type);
        return isOneValue ? Stream.of(parameter) : values(parameter);
    }

    /** Names the values that a proposed payload cannot have, because a change in them would go unnoticed. */
    private String describeOmissions() {
        List<String> omitted = suggestions.parameters().keySet().stream()
                .filter(name -> !isValid(name, false)
                        && !SupportedTypes.isContainerObject(DeclaredTypes.raw(suggestions.type(name))))
                .flatMap(this::findOmittedPaths)
                .toList();
        return omitted.isEmpty()
                ? ""
                : ". That leaves out " + String.join(", ", omitted)
                        + ", so a call that differs only there counts as a duplicate. To compare such a value, "
                        + PASS_CONTENT;
    }

    private Stream<String> findOmittedPaths(String parameter) {
        List<String> paths = payloadPaths(parameter).toList();
        if (paths.contains(parameter)) {
            return Stream.of(parameter);
        }
        Type type = suggestions.type(parameter);
        Stream<String> withoutAccessor = PayloadClasses.types(type).keySet().stream()
                .filter(field ->
                        Suggestions.same(Suggestions.properties(type), field).isEmpty())
                .map(field -> parameter + "." + field);
        return Stream.concat(paths.stream().filter(path -> !isValid(path, false)), withoutAccessor);
    }

    /**
     * Returns whether a key template names a parameter that is of an unsupported class of the JDK, such as a stream. The
     * advice must not offer the other parameters instead, because a key without that value would merge different calls.
     */
    private boolean namesOpaqueValue(String text) {
        return suggestions.parameters().keySet().stream()
                .filter(name -> text.equals("#{" + name + "}"))
                .map(name -> DeclaredTypes.raw(suggestions.type(name)))
                .anyMatch(Advice::isOpaque);
    }

    private static boolean isOpaque(Class<?> type) {
        boolean hasElements =
                type.isArray() || Iterable.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
        return JdkClasses.contains(type) && !hasElements;
    }

    private boolean addsTo(Collection<String> key, String path) {
        return key.stream().noneMatch(part -> (path + ".").startsWith(part + "."))
                && !values(path).allMatch(key::contains);
    }

    private List<String> findNamedPaths(String text, boolean isKey) {
        try {
            List<String> paths = suggestions.paths(text);
            return paths.stream().allMatch(path -> isValid(path, isKey)) ? paths : List.of();
        } catch (UnusableValueException noSuchPath) {
            return List.of();
        }
    }

    private boolean isValid(String path, boolean isKey) {
        Type type = suggestions.typeAt(path);
        return SupportedTypes.problem(type, isKey).isEmpty()
                && !(isKey && (SupportedTypes.isOpenInterface(type) || isJson(DeclaredTypes.raw(type))));
    }

    private static boolean isJson(Class<?> type) {
        return JsonTree.of(type).isPresent() || CanonicalForms.isAnyJson(type);
    }

    private static boolean identifies(Type type) {
        Class<?> raw = DeclaredTypes.raw(type);
        return SupportedTypes.isScalar(type)
                && !isJson(raw)
                && !raw.isEnum()
                && raw != Object.class
                && raw != boolean.class
                && raw != Boolean.class;
    }

    private String keyCandidates() {
        for (String name : suggestions.parameters().keySet()) {
            if (JmsProperty.isMessage(DeclaredTypes.raw(suggestions.type(name)))) {
                return "name the message property in which the sender puts the event's id, as in #{" + name
                        + "['eventId']}, or use #{" + name + ".JMSMessageID} to deduplicate only redeliveries";
            }
        }
        List<String> candidates = values().filter(path -> isValid(path, true)).toList();

        if (candidates.isEmpty()) {
            return OTHER_PARAMETER;
        }
        return "list all the values that together identify a call, out of " + expressions(candidates, ", ")
                + (candidates.size() < values().count() ? " and those nested in the arguments" : "");
    }

    private Stream<String> values() {
        return suggestions.parameters().keySet().stream().flatMap(this::values);
    }

    /**
     * Returns the paths of all properties of the value at a path. Returns the path itself if the value is a scalar or
     * has no properties.
     */
    private Stream<String> values(String path) {
        Type type = suggestions.typeAt(path);
        List<String> names = Suggestions.properties(type).stream()
                .filter(name -> name.matches("[\\p{L}_][\\p{L}\\p{N}_]*"))
                .sorted()
                .toList();
        return names.isEmpty() || SupportedTypes.isScalar(type)
                ? Stream.of(path)
                : names.stream().map(name -> path + "." + name);
    }

    private static String write(List<String> paths) {
        return "write \"" + expressions(paths, "-") + "\"";
    }

    private static String expressions(List<String> paths, String separator) {
        return paths.stream().map(path -> "#{" + path + "}").collect(Collectors.joining(separator));
    }
}
