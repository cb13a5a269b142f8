// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.io.InputStream;
import java.io.Reader;
import java.io.Serializable;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.BaseStream;
import java.util.stream.Stream;

import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.support.types.JsonTree;
import io.idempotent.internal.support.types.UnusableValueException;

/** Checks at deployment whether values of a declared type can be used in a key or a payload. */
final class SupportedTypes {
    private static final int MAX_DEPTH = 32;

    /**
     * Matches the server-provided types that cannot be payloads, such as a JMS message or a servlet request. Their
     * instances hold state that differs in a retry, such as connections and delivery counters.
     */
    private static final Pattern OF_CONTAINER = Pattern.compile(
            "jakarta\\.(?:jms\\.\\w*Message|servlet\\..*Request|ejb\\.Timer|ws\\.rs\\.core\\.(?:UriInfo|HttpHeaders))");

    /**
     * Matches the types of standard APIs, such as Jakarta EE. An interface works as a key only if an enum or a string
     * implements it, which is never the case for these interfaces.
     */
    private static final Pattern STANDARD =
            Pattern.compile("(?:java\\.(?:nio|sql|util\\.stream)|jakarta|org\\.eclipse\\.microprofile|org\\.w3c)\\..+");

    private static final Pattern JSON_SCALAR = Pattern.compile("jakarta\\.json\\.Json(?:Value|String|Number)");
    private static final Pattern JSON_STRUCTURE =
            Pattern.compile("com\\.fasterxml\\..*\\.(?:Object|Array|Container)Node");

    private SupportedTypes() {}

    /**
     * A type inside a payload's type.
     *
     * @param field the path of fields that a message names; empty for the payload itself and its elements
     * @param shown the class that a message names: the type's own, or an enclosing one that {@linkplain #hidesFields
     *     hides its fields}
     */
    record Nested(Type type, String field, Class<?> shown) {
        Class<?> raw() {
            return DeclaredTypes.raw(type);
        }

        private Nested element(Type inner) {
            return at(field, inner);
        }

        private Nested member(String name, Type inner) {
            return at(field.isEmpty() ? name : field + '.' + name, inner);
        }

        private Nested at(String path, Type inner) {
            return hidesFields(shown)
                    ? new Nested(inner, field, shown)
                    : new Nested(inner, path, DeclaredTypes.raw(inner));
        }
    }

    /** Returns whether the class belongs to a standard API, as {@code DataHandler} does, so users do not know its fields. */
    static boolean hidesFields(Class<?> type) {
        return matches(STANDARD, type)
                && !type.isInterface()
                && !XmlValues.isElement(type)
                && !ContentFields.hasElements(type);
    }

    static boolean isContainerObject(Class<?> type) {
        return DeclaredTypes.hierarchy(type).stream().anyMatch(each -> matches(OF_CONTAINER, each));
    }

    /** Returns whether a type is a way to reach a container or a service, rather than a value that a user can submit. */
    static boolean isContext(Type declared) {
        Class<?> type = DeclaredTypes.raw(declared);
        return !isLeaf(type)
                && !type.getPackageName().equals("jakarta.json")
                && !isUpload(type)
                && !XmlValues.isElement(type)
                && (isContainerObject(type)
                        || matches(STANDARD, type)
                        || isOpenInterface(declared)
                        || isJdkService(type));
    }

    /** An upload, such as a servlet's {@code Part}, is a stream or hands one out. */
    private static boolean isUpload(Class<?> type) {
        return InputStream.class.isAssignableFrom(type)
                || Reader.class.isAssignableFrom(type)
                || Stream.of(type.getMethods())
                        .anyMatch(method ->
                                method.getParameterCount() == 0 && method.getReturnType() == InputStream.class);
    }

    /** The JDK's values are serializable, unlike a {@code Clock} or a {@code Logger}. */
    private static boolean isJdkService(Class<?> type) {
        return JdkClasses.contains(type) && !mayBePayload(type) && !Serializable.class.isAssignableFrom(type);
    }

    private static boolean matches(Pattern names, Class<?> type) {
        return names.matcher(type.getName()).matches();
    }

    /**
     * Returns the reason why no value of the declared type can be used in a key, or in a payload if {@code isKey} is
     * false. Returns empty if some values may be usable.
     */
    static Optional<String> problem(Type declared, boolean isKey) {
        if (!isKey) {
            return collectReachable(declared, SupportedTypes::inside).stream()
                    .filter(nested -> !mayBePayload(nested.raw()))
                    .findFirst()
                    .map(nested -> UnusableValueException.aboutField(
                            nested.field(), CanonicalForms.rejectionMessage(nested.shown())));
        }
        return mayBeKey(declared, MAX_DEPTH)
                ? Optional.empty()
                : Optional.of(CanonicalForms.rejectionMessage(DeclaredTypes.raw(declared)));
    }

    /** Returns whether a type is a single value, such as a string or a number, or a value object that wraps one. */
    static boolean isScalar(Type declared) {
        Class<?> type = DeclaredTypes.raw(ValueObjects.unwrapType(declared));
        return (CanonicalForms.isSingle(type) && !matches(JSON_STRUCTURE, type))
                || matches(JSON_SCALAR, type)
                || JsonTree.of(type).filter(tree -> tree.isRoot(type)).isPresent();
    }

    /**
     * Returns whether the type is a non-sealed interface for which deployment cannot tell if it works as a key. It
     * works only if the argument at run time is a single value, such as an enum constant.
     */
    static boolean isOpenInterface(Type declared) {
        Class<?> type = DeclaredTypes.raw(ValueObjects.unwrapType(declared));
        return type.isInterface()
                && !type.isSealed()
                && !isScalar(type)
                && !Collection.class.isAssignableFrom(type)
                && !Map.class.isAssignableFrom(type)
                && !DataFormats.hasSchema(type)
                && !matches(STANDARD, type)
                && !isContainerObject(type);
    }

    private static boolean mayBeKey(Type declared, int depth) {
        Type inner = ValueObjects.unwrapType(declared);
        Class<?> type = DeclaredTypes.raw(inner);
        if (isScalar(inner) || isOpenInterface(inner)) {
            return true;
        }
        if (XmlValues.isElement(type)) {
            return depth > 0 && mayBeKey(XmlValues.valueType(inner), depth - 1);
        }
        if (type.isSealed()) {
            return Arrays.stream(type.getPermittedSubclasses())
                    .anyMatch(variant ->
                            variant.isInterface() ? mayBeKey(variant, depth) : CanonicalForms.isSingle(variant));
        }
        return depth > 0
                && ValueObjects.isComposite(type, type)
                && PayloadClasses.types(inner).values().stream().allMatch(component -> mayBeKey(component, depth - 1));
    }

    private static boolean mayBePayload(Class<?> type) {
        return isLeaf(type)
                || XmlValues.isElement(type)
                || type.isRecord()
                || type.isArray()
                || Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)
                || (type.isInterface()
                        ? !isContainerObject(type) && !BaseStream.class.isAssignableFrom(type)
                        : PayloadClasses.fields(type).isPresent());
    }

    static boolean isLeaf(Class<?> type) {
        return CanonicalForms.isSingle(type)
                || DataFormats.hasSchema(type)
                || DataFormats.isMoney(type)
                || JsonTree.of(type).isPresent();
    }

    /**
     * Returns a class inside a payload type whose instances cannot be fingerprinted, if there is one. Such a class
     * causes only a warning, because calls may never pass an instance of it.
     */
    static Optional<Nested> doubtful(Type declared) {
        return collectReachable(declared, SupportedTypes::allInside).stream()
                .filter(nested -> !mayBePayload(nested.raw()) || isPlatformInterface(nested.raw()))
                .findFirst();
    }

    /**
     * Returns whether the type is an interface such as {@code Blob}, which the platform implements with
     * classes whose fields cannot be read.
     */
    private static boolean isPlatformInterface(Class<?> type) {
        return type.isInterface()
                && (JdkClasses.contains(type) || matches(STANDARD, type))
                && !isLeaf(type)
                && !type.getName().startsWith("jakarta.json.")
                && type != Iterable.class
                && !Collection.class.isAssignableFrom(type)
                && !Map.class.isAssignableFrom(type);
    }

    /**
     * Returns all classes that a payload type declares at any depth, including the key types of maps and the permitted
     * subclasses of sealed types.
     */
    static List<Class<?>> classesIn(Type declared) {
        return collectReachable(declared, SupportedTypes::allInside).stream()
                .<Class<?>>map(Nested::raw)
                .toList();
    }

    /**
     * Returns the declared type and all types that are nested in it at any depth. The function {@code inside} returns
     * the types that are directly nested in one type.
     */
    private static Collection<Nested> collectReachable(Type declared, Function<Nested, Stream<Nested>> inside) {
        Map<Type, Nested> found = new LinkedHashMap<>();
        collect(new Nested(declared, "", DeclaredTypes.raw(declared)), inside, found);
        return found.values();
    }

    private static void collect(Nested outer, Function<Nested, Stream<Nested>> inside, Map<Type, Nested> found) {
        if (found.putIfAbsent(outer.type(), outer) == null && !isLeaf(outer.raw())) {
            inside.apply(outer).forEach(inner -> collect(inner, inside, found));
        }
    }

    private static Stream<Nested> inside(Nested outer) {
        Class<?> type = outer.raw();
        if (type.isArray() || List.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
            return Stream.of(outer.element(DeclaredTypes.element(outer.type())));
        }
        if (Set.class.isAssignableFrom(type)) {
            return Stream.of(outer.element(DeclaredTypes.resolved(Set.class.getTypeParameters()[0], outer.type())));
        }
        if (XmlValues.isElement(type)) {
            return Stream.of(outer.element(XmlValues.valueType(outer.type())));
        }
        return PayloadClasses.types(outer.type()).entrySet().stream()
                .filter(field -> !PayloadClasses.transients(type).contains(field.getKey()))
                .map(field -> outer.member(field.getKey(), field.getValue()));
    }

    private static Stream<Nested> allInside(Nested outer) {
        return Stream.concat(inside(outer), furtherInside(outer.type()).map(outer::element));
    }

    private static Stream<Type> furtherInside(Type declared) {
        Class<?> type = DeclaredTypes.raw(declared);
        if (Map.class.isAssignableFrom(type)) {
            return Stream.of(DeclaredTypes.key(declared));
        }
        if (Collection.class.isAssignableFrom(type) || type == Iterable.class) {
            return Stream.of(DeclaredTypes.resolved(Iterable.class.getTypeParameters()[0], declared));
        }
        return type.isSealed() ? Stream.<Type>of(type.getPermittedSubclasses()) : Stream.empty();
    }
}
