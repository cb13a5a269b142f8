// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.config.PropertyVisibilityStrategy;

import io.idempotent.internal.server.jpa.Weaving;
import io.idempotent.internal.server.quarkus.QuarkusAccessors;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.JdkClasses;

/** Tells JSON-B which members of an object to write and read. */
enum Visibility implements PropertyVisibilityStrategy {

    /**
     * Selects the members to write: public fields, and the values of public accessors such as {@code getTotal()} or
     * {@code total()}. It skips computed properties, because their getters can throw. It also skips members that an
     * annotation of any library, such as {@code @JsonIgnore}, excludes from JSON.
     */
    SHOWN {
        @Override
        public boolean isVisible(Field field) {
            return (Modifier.isPublic(field.getModifiers()) || (isOfApplication(field) && hasOtherAccessor(field)))
                    && !isHidden(field.getDeclaringClass(), field.getName());
        }

        @Override
        public boolean isVisible(Method method) {
            return Modifier.isPublic(method.getModifiers())
                    && canBeSet(method)
                    && !Weaving.returnsInternals(method)
                    && !isHidden(method.getDeclaringClass(), property(method));
        }
    },

    /** Selects the members to read: all fields of the application, and only the public members of JDK classes. */
    ALL {
        @Override
        public boolean isVisible(Field field) {
            return (Modifier.isPublic(field.getModifiers()) || isOfApplication(field)) && !Weaving.isWoven(field);
        }

        @Override
        public boolean isVisible(Method method) {
            return Modifier.isPublic(method.getModifiers());
        }
    };

    private static final String XML = "XmlTransient";

    private static final Pattern PREFIX = Pattern.compile("^(get|set|is)(?=\\p{Lu})");
    private static final Pattern TWO_CAPITALS = Pattern.compile("get\\p{Lu}{2}");

    /**
     * The simple names of the annotations that exclude a member from JSON. They are matched by name, so that their
     * libraries stay optional.
     */
    private static final Set<String> HIDING = Set.of("JsonbTransient", "JsonIgnore", "JsonIgnoreType", XML);

    private static boolean isOfApplication(Field field) {
        return !JdkClasses.contains(field.getDeclaringClass());
    }

    /**
     * Returns whether a field has an accessor that JSON-B does not recognize: {@code total()}, or {@code getXId()},
     * whose property is {@code XId} while the field is {@code xId}.
     */
    private static boolean hasOtherAccessor(Field field) {
        return Arrays.stream(field.getDeclaringClass().getMethods())
                .filter(method -> method.getParameterCount() == 0 && method.getReturnType() == field.getType())
                .anyMatch(method -> isOtherAccessorName(method.getName(), field.getName()));
    }

    private static boolean isOtherAccessorName(String method, String field) {
        return method.equals(field)
                || (TWO_CAPITALS.matcher(method).lookingAt() && method.equalsIgnoreCase("get" + field));
    }

    /**
     * Returns whether a getter's value can be restored from JSON, and so is not merely computed. That is assumed if the
     * property has a field or a setter, or if its class declares its own JSON mapping.
     */
    private static boolean canBeSet(Method method) {
        String property = property(method);
        Class<?> type = method.getDeclaringClass();
        if (JdkClasses.contains(type) || RoundTripCheck.hasJsonAnnotation(method)) {
            return true;
        }
        return DeclaredTypes.superclasses(type).stream()
                .anyMatch(each -> hasCreatorOrSetter(each, property) || hasField(each, property));
    }

    private static boolean hasCreatorOrSetter(Class<?> type, String property) {
        return Stream.of(type.getDeclaredConstructors(), type.getDeclaredMethods())
                .flatMap(Arrays::stream)
                .anyMatch(maker -> isCreator(maker) || isSetter(maker, property));
    }

    private static boolean hasField(Class<?> type, String property) {
        return Arrays.stream(type.getDeclaredFields())
                .anyMatch(field -> field.getName().equalsIgnoreCase(property));
    }

    private static boolean isCreator(Executable maker) {
        return maker.isAnnotationPresent(JsonbCreator.class);
    }

    private static boolean isSetter(Executable maker, String property) {
        return maker instanceof Method method
                && method.getParameterCount() == 1
                && method.getName().startsWith("set")
                && property(method).equals(property);
    }

    static String property(Method method) {
        String name = method.getName();
        String rest = PREFIX.matcher(name).replaceFirst("");
        return rest.equals(name) ? name : rest.substring(0, 1).toLowerCase(Locale.ROOT) + rest.substring(1);
    }

    /** Returns the properties that {@code @JsonIgnoreProperties} lists on a class or on one of its supertypes. */
    static Set<String> ignored(Class<?> type) {
        return DeclaredTypes.hierarchy(type).stream()
                .flatMap(each -> Arrays.stream(each.getAnnotations()))
                .flatMap(Visibility::namesIgnoredBy)
                .collect(Collectors.toSet());
    }

    private static Stream<String> namesIgnoredBy(Annotation annotation) {
        boolean hidesGetters = isNamed(annotation, "JsonIgnoreProperties")
                && !Boolean.TRUE.equals(readAttribute(annotation, "allowGetters"));
        return hidesGetters && readAttribute(annotation, "value") instanceof String[] names
                ? Arrays.stream(names)
                : Stream.empty();
    }

    /**
     * Returns whether a property is hidden from JSON. An annotation on a getter also applies to the methods that
     * override it.
     */
    static boolean isHidden(Class<?> type, String property) {
        return ignored(type).contains(property)
                || DeclaredTypes.hierarchy(type).stream().anyMatch(each -> isHiddenBy(each, property));
    }

    private static boolean isHiddenBy(Class<?> type, String property) {
        List<AnnotatedElement> members = Stream.<AnnotatedElement>concat(
                        Arrays.stream(type.getDeclaredFields()), Arrays.stream(type.getDeclaredMethods()))
                .filter(member -> (member instanceof Method method ? property(method) : ((Field) member).getName())
                        .equals(property))
                .toList();
        boolean isForJson = members.stream().anyMatch(Visibility::isGetterForJson);
        for (AnnotatedElement member : members) {
            List<Annotation> hiding =
                    annotations(member).filter(Visibility::isHiding).toList();
            for (Annotation annotation : hiding) {
                boolean isOnlyForXml =
                        isNamed(annotation, XML) && (isForJson || hasGeneratedAccessors(member, members));
                if (!isOnlyForXml) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean hasGeneratedAccessors(AnnotatedElement member, List<AnnotatedElement> ofProperty) {
        return member instanceof Field field
                && ResultFields.isManaged(field.getDeclaringClass())
                && ofProperty.stream()
                        .anyMatch(other ->
                                other instanceof Method method && QuarkusAccessors.isGeneratedSetter(field, method));
    }

    /** Returns a member's annotations, their meta-annotations, and a {@code @JsonIgnoreType} on the member's type. */
    private static Stream<Annotation> annotations(AnnotatedElement member) {
        Class<?> type = member instanceof Method method ? method.getReturnType() : ((Field) member).getType();
        Stream<Annotation> ofMember = Arrays.stream(member.getAnnotations()).flatMap(Visibility::withMetaAnnotations);
        Stream<Annotation> ofType =
                Arrays.stream(type.getAnnotations()).filter(annotation -> isNamed(annotation, "JsonIgnoreType"));
        return Stream.concat(ofMember, ofType);
    }

    private static Stream<Annotation> withMetaAnnotations(Annotation annotation) {
        return Stream.concat(
                Stream.of(annotation), Arrays.stream(annotation.annotationType().getAnnotations()));
    }

    /**
     * Returns whether the member is a getter with {@code @JsonProperty}. Such a property belongs in JSON even if it has
     * {@code @XmlTransient}. Panache generates such a getter for each public field of an entity, and adds
     * {@code @XmlTransient} to the field only to keep it out of XML.
     */
    private static boolean isGetterForJson(AnnotatedElement member) {
        return member instanceof Method method
                && method.getParameterCount() == 0
                && Arrays.stream(method.getAnnotations()).anyMatch(annotation -> isNamed(annotation, "JsonProperty"));
    }

    private static boolean isHiding(Annotation annotation) {
        return (HIDING.contains(annotation.annotationType().getSimpleName())
                        && !Boolean.FALSE.equals(readAttribute(annotation, "value")))
                || (isNamed(annotation, "JsonProperty")
                        && "WRITE_ONLY".equals(String.valueOf(readAttribute(annotation, "access"))));
    }

    private static boolean isNamed(Annotation annotation, String name) {
        return annotation.annotationType().getSimpleName().equals(name);
    }

    /** Returns an attribute's value, or the annotation itself if it has no such attribute. */
    private static Object readAttribute(Annotation annotation, String name) {
        try {
            return annotation.annotationType().getMethod(name).invoke(annotation);
        } catch (ReflectiveOperationException none) {
            return annotation;
        }
    }
}
