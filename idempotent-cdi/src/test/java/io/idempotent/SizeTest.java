// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How much there is to know. The numbers only fall: a change that needs one more type looks for one that can carry it, or
 * merges two that are always opened together.
 */
@AnalyzeClasses(packages = "io.idempotent", importOptions = ArchitectureTest.ThisJar.class)
class SizeTest {
    private static final String ROOT = "io.idempotent";
    private static final String INTERNAL = "io.idempotent.internal.";

    /** Classes, records, enums, interfaces and annotations with a name, nested ones too. */
    private static final Map<String, Integer> MOST_TYPES = Map.ofEntries(
            Map.entry(ROOT, 32),
            Map.entry(ROOT + ".spi", 37),
            Map.entry(INTERNAL + "background", 5),
            Map.entry(INTERNAL + "call", 25),
            Map.entry(INTERNAL + "cdi", 19),
            Map.entry(INTERNAL + "deployment", 11),
            Map.entry(INTERNAL + "key", 11),
            Map.entry(INTERNAL + "memory", 2),
            Map.entry(INTERNAL + "monitoring", 3),
            Map.entry(INTERNAL + "reconcile", 5),
            Map.entry(INTERNAL + "redis", 13),
            Map.entry(INTERNAL + "result", 10),
            Map.entry(INTERNAL + "settings", 7),
            Map.entry(INTERNAL + "sql", 30),
            Map.entry(INTERNAL + "tiered", 3),
            Map.entry(INTERNAL + "types", 4));

    /** Without what runs at the start or at a method's first call, and without the store that no durable call has. */
    private static final Set<String> NOT_ON_THE_PATH = Set.of(
            INTERNAL + "deployment",
            INTERNAL + "memory",
            INTERNAL + "cdi.Bootstrap",
            INTERNAL + "cdi.Stores",
            INTERNAL + "cdi.Operations");

    private static final int MOST_FILES = 85;

    @ArchTest
    static void typesOfEachPackage(JavaClasses all) {
        Map<String, Integer> present = all.stream()
                .filter(type ->
                        !type.isAnonymousClass() && !type.getSimpleName().equals("package-info"))
                .collect(Collectors.toMap(JavaClass::getPackageName, type -> 1, Integer::sum, TreeMap::new));
        assertThat(present)
                .as("types of each package")
                .allSatisfy((name, types) ->
                        assertThat(types).as(name).isLessThanOrEqualTo(MOST_TYPES.getOrDefault(name, 0)));
    }

    /** All paths, refusals and failures included: what a reader may have to open at most. */
    @ArchTest
    static void filesOnThePathOfADurableCall(JavaClasses all) {
        Deque<JavaCodeUnit> open = new ArrayDeque<>();
        Set<JavaCodeUnit> seen = new HashSet<>();
        for (String interceptor : List.of("OutsideInterceptor", "InsideInterceptor", "MethodInterceptor")) {
            open.addAll(all.get(INTERNAL + "cdi." + interceptor).getMethods());
        }
        while (!open.isEmpty()) {
            JavaCodeUnit unit = open.pop();
            if (seen.add(unit)) {
                called(unit).filter(SizeTest::isOnThePath).forEach(open::push);
            }
        }
        Set<String> files = seen.stream()
                .map(unit -> unit.getOwner().getName().replaceAll("\\$.*", ""))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(files).hasSizeLessThanOrEqualTo(MOST_FILES);
    }

    private static Stream<JavaCodeUnit> called(JavaCodeUnit unit) {
        return Stream.concat(
                        unit.getCallsFromSelf().stream().flatMap(call -> call.getTarget().resolveMember().stream()),
                        unit.getCodeUnitReferencesFromSelf().stream()
                                .flatMap(reference -> reference.getTarget().resolveMember().stream()))
                .map(JavaCodeUnit.class::cast)
                .flatMap(target -> Stream.concat(Stream.of(target), overriding(target)));
    }

    private static Stream<JavaCodeUnit> overriding(JavaCodeUnit target) {
        String[] parameters =
                target.getRawParameterTypes().stream().map(JavaClass::getName).toArray(String[]::new);
        return target instanceof JavaMethod
                ? target.getOwner().getAllSubclasses().stream()
                        .flatMap(type -> type.tryGetMethod(target.getName(), parameters).stream())
                : Stream.empty();
    }

    private static boolean isOnThePath(JavaCodeUnit unit) {
        String owner = unit.getOwner().getName();
        return owner.startsWith(ROOT) && NOT_ON_THE_PATH.stream().noneMatch(owner::startsWith);
    }
}
