// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.releases;

import java.lang.classfile.AnnotationElement;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Links class files against one version of the Jakarta APIs, without loading them.
 *
 * @param types the classes of that API, of the JDK and of the jars, by their internal names
 */
record OlderApi(Map<String, ClassModel> types) {
    private static final String JAKARTA = "jakarta/";
    private static final Pattern TYPE_IN_DESCRIPTOR = Pattern.compile("L(jakarta/[\\w/$]+)[;<]");
    private static final Set<String> OF_OBJECT = Set.of("equals", "hashCode", "toString", "getClass");

    /** Returns what a class needs of Jakarta's types that this API lacks, and what this API needs of it in vain. */
    Set<String> findMissing(ClassModel user) {
        return Stream.of(missingTypes(user), missingMembers(user), missingAttributes(user), unimplemented(user))
                .flatMap(missing -> missing)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Stream<String> missingTypes(ClassModel user) {
        Stream<String> named = entries(user, ClassEntry.class).map(ClassEntry::asInternalName);
        Stream<String> inDescriptors = entries(user, Utf8Entry.class)
                .flatMap(text -> TYPE_IN_DESCRIPTOR.matcher(text.stringValue()).results())
                .map(found -> found.group(1));
        return Stream.concat(named, inDescriptors).filter(type -> type.startsWith(JAKARTA) && !types.containsKey(type));
    }

    private Stream<String> missingMembers(ClassModel user) {
        return entries(user, MemberRefEntry.class)
                .filter(member ->
                        supertypes(member.owner().asInternalName()).anyMatch(type -> type.startsWith(JAKARTA)))
                .filter(member -> !has(
                        member.owner().asInternalName(),
                        member.name().stringValue(),
                        member.type().stringValue()))
                .map(member -> member.owner().asInternalName() + "." + member.name() + member.type());
    }

    private Stream<String> missingAttributes(ClassModel user) {
        return Stream.<List<? extends AttributedElement>>of(List.of(user), user.fields(), user.methods())
                .flatMap(List::stream)
                .flatMap(element -> element.findAttribute(Attributes.runtimeVisibleAnnotations()).stream())
                .flatMap(attribute -> attribute.annotations().stream())
                .flatMap(annotation -> {
                    String type = annotation.className().stringValue().replaceAll("^L|;$", "");
                    return annotation.elements().stream()
                            .map(AnnotationElement::name)
                            .filter(name -> type.startsWith(JAKARTA) && !has(type, name.stringValue(), "()"))
                            .map(name -> type + "." + name);
                });
    }

    /** A method that a later version has removed, or has given a body, is still abstract here. */
    private Stream<String> unimplemented(ClassModel user) {
        if (user.flags().has(AccessFlag.ABSTRACT)) {
            return Stream.empty();
        }
        List<ClassModel> hierarchy = supertypes(user.thisClass().asInternalName())
                .filter(types::containsKey)
                .map(types::get)
                .toList();
        Set<String> implemented = methods(hierarchy.stream(), false).collect(Collectors.toSet());
        Stream<ClassModel> ofJakarta = hierarchy.stream()
                .filter(type -> type.thisClass().asInternalName().startsWith(JAKARTA));
        return methods(ofJakarta, true)
                .filter(method -> !implemented.contains(method))
                .filter(method -> !OF_OBJECT.contains(method.substring(0, method.indexOf('('))))
                .map(method -> "an implementation of " + method);
    }

    private static Stream<String> methods(Stream<ClassModel> types, boolean isAbstract) {
        return types.flatMap(type -> type.methods().stream())
                .filter(method -> method.flags().has(AccessFlag.ABSTRACT) == isAbstract)
                .map(method -> method.methodName().stringValue() + method.methodType());
    }

    private boolean has(String owner, String name, String descriptor) {
        return supertypes(owner).anyMatch(type -> declares(type, name, descriptor));
    }

    private boolean declares(String owner, String name, String descriptor) {
        ClassModel type = types.get(owner);
        if (type == null) {
            return false;
        }
        return Stream.concat(
                        type.methods().stream().map(method -> method.methodName() + " " + method.methodType()),
                        type.fields().stream().map(field -> field.fieldName() + " " + field.fieldType()))
                .anyMatch(member -> member.startsWith(name + " " + descriptor));
    }

    /** Returns a type and all that it inherits from. */
    private Stream<String> supertypes(String name) {
        ClassModel type = types.get(name);
        Stream<ClassEntry> direct =
                type == null ? Stream.empty() : Stream.concat(type.superclass().stream(), type.interfaces().stream());
        return Stream.concat(
                Stream.of(name), direct.map(ClassEntry::asInternalName).flatMap(this::supertypes));
    }

    private static <T extends PoolEntry> Stream<T> entries(ClassModel user, Class<T> kind) {
        return StreamSupport.stream(user.constantPool().spliterator(), false)
                .filter(kind::isInstance)
                .map(kind::cast);
    }
}
