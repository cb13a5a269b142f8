// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.result;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.idempotent.internal.types.ClassFile;
import io.idempotent.internal.types.DeclaredTypes;
import io.idempotent.internal.types.JdkClasses;
import io.idempotent.internal.types.PerClass;

/**
 * Distinguishes the accessors of a result, which the library may call, from its business methods, which it never calls.
 */
final class Accessors {
    private static final Pattern GETTER = Pattern.compile("(?:get|is)\\p{Lu}.*");
    private static final Pattern COMMAND = Pattern.compile("get(?:And|Or|Next)(?:\\p{Lu}.*)?");
    private static final Pattern CONVERSION = Pattern.compile(
            "value|id|get|text|raw|format(?:ted)?|(?:as|to)(?:\\w*String|Text|Int|Long)|(?:int|long|string)Value");
    /**
     * Matches the JDK methods that only normalize or check a value, such as {@code trim}. An accessor that calls only
     * these methods still reveals the whole value of its field to callers.
     */
    private static final Pattern NORMALIZATION = Pattern.compile(
            "java\\..*#(?:trim|strip\\w*|to(?:Lower|Upper)Case|ROOT|requireNonNull\\w*|unmodifiable\\w+)");

    private static final PerClass<List<ClassFile.Code>> CODE = new PerClass<>(type -> JdkClasses.contains(type)
            ? List.of()
            : ClassFile.of(type.getName(), type.getClassLoader())
                    .map(ClassFile::code)
                    .orElse(List.of()));

    private Accessors() {}

    static boolean isGetter(Method method) {
        return GETTER.matcher(method.getName()).matches();
    }

    static boolean isNamedLike(Method method, Field field) {
        return method.getName().equals(field.getName())
                || (isGetter(method)
                        && method.getName()
                                .substring(method.getName().startsWith("is") ? 2 : 3)
                                .equalsIgnoreCase(field.getName()));
    }

    /**
     * Returns whether the library may safely call this parameterless method in order to read the field. A method that
     * assigns fields has side effects, and so is not called. The exception is the field's own getter, which may load
     * the value lazily.
     */
    static boolean isAccessor(Method method, Field field) {
        if (isNamedLike(method, field)) {
            return isGetter(method) || field.getDeclaringClass().isRecord() || !setsFields(method);
        }
        String name = method.getName();
        return (isGetter(method)
                        ? !COMMAND.matcher(name).matches()
                        : CONVERSION.matcher(name).matches())
                && !setsFields(method);
    }

    /**
     * Returns whether a method returns the whole value of a field, as opposed to a masked value, for example. This is
     * decided from the method's bytecode, because calling the method could have side effects.
     */
    static boolean returnsField(Method method, Field field) {
        boolean isOnlyField = DeclaredTypes.fields(field.getDeclaringClass()).stream()
                .allMatch(each -> each.equals(field) || Modifier.isStatic(each.getModifiers()));
        return code(method)
                .anyMatch(code ->
                        code.returned().equals(Set.of(field.getName())) || (isOnlyField && onlyNormalizes(code)));
    }

    private static boolean onlyNormalizes(ClassFile.Code code) {
        return !code.calls().isEmpty()
                && code.calls().stream()
                        .allMatch(call -> NORMALIZATION
                                .matcher(call.owner() + "#" + call.name())
                                .matches());
    }

    /**
     * Returns whether callers can read a field, directly or through a public method. The result is false for a field
     * that only caches what a method computes.
     */
    static boolean isExposed(Field field, Class<?> owner) {
        return Modifier.isPublic(field.getModifiers())
                || Arrays.stream(owner.getMethods())
                        .filter(method -> method.getParameterCount() == 0)
                        .anyMatch(method ->
                                isNamedLike(method, field) || (returnsField(method, field) && !setsFields(method)));
    }

    private static boolean setsFields(Method method) {
        return code(method).anyMatch(code -> !code.written().isEmpty());
    }

    private static Stream<ClassFile.Code> code(Method method) {
        return CODE.get(method.getDeclaringClass()).stream()
                .filter(code -> code.method().name().equals(method.getName())
                        && code.method().parameters().equals("()"));
    }
}
