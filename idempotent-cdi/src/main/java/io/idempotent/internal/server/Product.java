// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.internal.support.types.PerClass;

/**
 * An optional product whose classes or members the library looks up by name. If the product is present and such a name
 * is gone, a check or a workaround is off, and this class warns of that once. This class is thread-safe.
 *
 * <p>Products: any, for example Quarkus 3.33. Test: {@code ChangedProductsTest}.
 *
 * @param name the product's name, under which the warning can be suppressed
 * @param consequence what follows for the application if a name is gone, as a clause
 */
public record Product(String name, String consequence) {
    private static final Set<Product> REPORTED = ConcurrentHashMap.newKeySet();

    // Each commit of an entity needs a dozen members, and reflection copies each one that it returns.
    private static final PerClass<Map<String, Method>> METHODS = new PerClass<>(_ -> new ConcurrentHashMap<>());
    private static final PerClass<Map<String, Field>> FIELDS = new PerClass<>(_ -> new ConcurrentHashMap<>());

    /** Warns that the product lacks a class or member. The caller has already found that the product is present. */
    public void warnOfMissing(String missing) {
        if (REPORTED.add(this)) {
            Warnings.log(new Problem(
                    Message.NAME_MISSING_IN_PRODUCT,
                    name,
                    "this version has no " + missing + ", so " + consequence
                            + "; use a server version that docs/operations/servers.md lists, or a newer version"
                            + " of this library. Suppress this warning only if you do not use that feature"));
        }
    }

    /**
     * Warns if the product is present, and lacks one of the names.
     *
     * @param marker a class that shows the product's presence. Its class loader must find the names, because a server
     *     may hide them from the application
     * @param names the names of classes, or of public methods in the form {@code class#method}
     */
    public void expect(ClassLoader application, String marker, List<String> names) {
        ServerLookup.findClass(marker, application)
                .ifPresent(present -> names.stream()
                        .filter(each -> !exists(each, present.getClassLoader()))
                        .findFirst()
                        .ifPresent(this::warnOfMissing));
    }

    private static boolean exists(String name, ClassLoader loader) {
        String[] classAndMethod = name.split("#", 2);
        return ServerLookup.findClass(classAndMethod[0], loader)
                .filter(type -> classAndMethod.length == 1 || hasMethod(type, classAndMethod[1]))
                .isPresent();
    }

    private static boolean hasMethod(Class<?> type, String name) {
        try {
            return Stream.of(type.getMethods())
                    .anyMatch(method -> method.getName().equals(name));
        } catch (LinkageError unusable) {
            return false;
        }
    }

    /** Calls a public method without parameters. */
    public static Object call(Object target, String method) throws ReflectiveOperationException {
        return findMethod(target.getClass(), method).invoke(target);
    }

    /** Returns a public method. Each name must always be asked for with the same parameters. */
    public static Method findMethod(Class<?> type, String name, Class<?>... parameters) throws NoSuchMethodException {
        Map<String, Method> known = METHODS.get(type);
        Method method = known.get(name);
        if (method == null) {
            method = type.getMethod(name, parameters);
            known.put(name, method);
        }
        return method;
    }

    /** Reads a field of any visibility. */
    public static Object read(Object owner, String field) throws ReflectiveOperationException {
        return findField(owner.getClass(), field).get(owner);
    }

    /** Returns an accessible field of the class, or of a superclass. */
    public static Field findField(Class<?> type, String name) throws NoSuchFieldException {
        Map<String, Field> known = FIELDS.get(type);
        Field field = known.get(name);
        if (field == null) {
            field = searchField(type, name);
            known.put(name, field);
        }
        return field;
    }

    private static Field searchField(Class<?> type, String name) throws NoSuchFieldException {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException notHere) {
            if (type.getSuperclass() == null) {
                throw notHere;
            }
            return searchField(type.getSuperclass(), name);
        }
    }
}
