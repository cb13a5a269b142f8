// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.idempotent.internal.server.jpa.Weaving;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.support.types.PerClass;
import org.jspecify.annotations.Nullable;

/**
 * Finds and reads the named properties of a class. In order of preference, a property is a record component, a public
 * getter, a public field, or a public method with the name and type of a field. For an interface, each abstract method
 * without parameters is a property, too.
 */
final class Properties {
    private static final PerClass<Properties> BY_TYPE = new PerClass<>(Properties::new);

    private final Map<String, Member> readers = new LinkedHashMap<>();
    private final List<String> components;

    /**
     * The names of the properties that are annotated with {@code @GeneratedValue}. Such a property has the same value
     * in all entities that are not persisted yet, so it cannot tell those entities apart.
     */
    private final Set<String> generated = new HashSet<>();

    /** The names of the properties that make up an entity's id. */
    private final Set<String> ids = new LinkedHashSet<>();

    private Properties(Class<?> type) {
        RecordComponent[] record = type.isRecord() ? type.getRecordComponents() : new RecordComponent[0];
        for (RecordComponent component : record) {
            add(component.getName(), component.getAccessor());
        }
        components = List.copyOf(readers.keySet());
        // Search the supertypes too: a getter of an inaccessible JDK class can still be called through its interface.
        Set<Class<?>> types = DeclaredTypes.hierarchy(type);
        List<Method> methods = DeclaredTypes.methodsInHierarchy(type).toList();
        for (String prefix : List.of("get", "is")) {
            for (Method method : methods) {
                if (isGetter(method, prefix)) {
                    add(decapitalised(method.getName().substring(prefix.length())), method);
                }
            }
        }
        methods.stream().filter(method -> isGetter(method, "get")).forEach(this::addUnderFieldName);
        // Do not read the fields of a lazy proxy. They stay empty, so all proxies would have the same key.
        if (!Weaving.isLazyProxy(type)) {
            types.stream()
                    .flatMap(each -> DeclaredTypes.fields(each).stream())
                    .filter(Properties::isOpen)
                    .forEach(field -> add(field.getName(), field));
        }
        methods.stream()
                .filter(method -> isFluent(method) || (type.isInterface() && isInterfaceAccessor(method)))
                .forEach(method -> add(method.getName(), method));
        generated.addAll(annotatedWith(Set.of("GeneratedValue"), types));
        ids.addAll(annotatedWith(Set.of("Id", "EmbeddedId", "GeneratedValue"), types));
    }

    /** JavaBeans calls the property of {@code getXId()} "XId". This also accepts its field's name, such as "xId". */
    private void addUnderFieldName(Method getter) {
        for (Field field : DeclaredTypes.fields(getter.getDeclaringClass())) {
            if (getter.getName().equalsIgnoreCase("get" + field.getName())) {
                add(field.getName(), getter);
            }
        }
    }

    /**
     * Returns the properties whose field or getter has one of these annotations. Names are compared, because Jakarta
     * Persistence is optional.
     */
    private List<String> annotatedWith(Set<String> annotations, Set<Class<?>> types) {
        Stream<Map.Entry<String, Member>> fields = types.stream()
                .flatMap(each -> DeclaredTypes.fields(each).stream())
                .map(field -> Map.entry(field.getName(), field));
        return Stream.concat(fields, readers.entrySet().stream())
                .filter(property -> Stream.of(((AnnotatedElement) property.getValue()).getAnnotations())
                        .anyMatch(mark ->
                                annotations.contains(mark.annotationType().getSimpleName())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Registers the member that reads a property, unless the name is already taken. The member is made accessible, so
     * that a public member of a package-private class can be read.
     */
    private void add(String name, Member reader) {
        if (!readers.containsKey(name) && ((AccessibleObject) reader).trySetAccessible()) {
            readers.put(name, reader);
        }
    }

    private static boolean isOpen(Member member) {
        return Modifier.isPublic(member.getModifiers())
                && !Modifier.isStatic(member.getModifiers())
                && !Weaving.isWoven(member);
    }

    private static boolean isGetter(Method method, String prefix) {
        Class<?> type = method.getReturnType();
        return isOpen(method)
                && method.getParameterCount() == 0
                && method.getName().startsWith(prefix)
                && method.getName().length() > prefix.length()
                && (prefix.equals("is") ? type == boolean.class || type == Boolean.class : type != void.class);
    }

    private static boolean isFluent(Method method) {
        if (!isOpen(method) || method.getParameterCount() != 0) {
            return false;
        }
        return DeclaredTypes.fields(method.getDeclaringClass()).stream()
                .filter(field -> !Weaving.isWoven(field))
                .anyMatch(
                        field -> field.getName().equals(method.getName()) && field.getType() == method.getReturnType());
    }

    /**
     * Returns whether an interface method may be a property accessor, such as {@code id()} in a sealed interface that
     * Java records implement. Only the argument's class at run time shows whether the method really is an accessor.
     */
    private static boolean isInterfaceAccessor(Method method) {
        return isOpen(method)
                && method.getParameterCount() == 0
                && Modifier.isAbstract(method.getModifiers())
                && method.getReturnType() != void.class
                && !JdkClasses.contains(method.getDeclaringClass());
    }

    /**
     * Converts the first letter to lower case. As in JavaBeans, a name that begins with two capital letters stays
     * unchanged.
     */
    static String decapitalised(String name) {
        boolean keeps =
                name.length() > 1 && Character.isUpperCase(name.charAt(0)) && Character.isUpperCase(name.charAt(1));
        return keeps ? name : name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1);
    }

    static Properties of(Class<?> type) {
        return BY_TYPE.get(type);
    }

    Set<String> names() {
        return readers.keySet();
    }

    Set<String> ids() {
        return ids;
    }

    boolean isGenerated(String name) {
        return generated.contains(name);
    }

    /**
     * Returns the names of a record's components in the order of their declaration, or an empty list for any other
     * class.
     */
    List<String> components() {
        return components;
    }

    /** Returns the declared type of a property, with its type variables resolved against the owner's type. */
    Type type(String name, Type owner) {
        Member reader = requireReader(name);
        return DeclaredTypes.resolved(
                reader instanceof Method method ? method.getGenericReturnType() : ((Field) reader).getGenericType(),
                owner);
    }

    @Nullable
    Object read(Object bean, String name) {
        Member reader = requireReader(name);
        try {
            return reader instanceof Method method ? method.invoke(bean) : ((Field) reader).get(bean);
        } catch (InvocationTargetException failure) {
            throw new IllegalStateException("A property cannot be read", failure.getCause());
        } catch (IllegalAccessException closed) {
            throw new IllegalStateException("A property cannot be read", closed);
        }
    }

    private Member requireReader(String name) {
        Member reader = readers.get(name);
        if (reader == null) {
            throw new IllegalStateException("There is no such property");
        }
        return reader;
    }
}
