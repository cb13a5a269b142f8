// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.idempotent.jaxrs.RequestComparison;
import io.idempotent.jaxrs.internal.replay.Resource;

/**
 * The combined rules of all {@link RequestComparison} annotations that apply to one resource method. They decide which
 * parts of a retry must equal the first request.
 *
 * @param fields each header and cookie that the annotations name, mapped to true if it is compared and to false if it
 *     is ignored
 * @param compared the compared headers and cookies, in the order in which they are hashed into the fingerprint
 * @param ignoredBodyFields the JSON paths or form field names that are not compared
 */
public record ComparisonRules(
        SortedMap<HeaderOrCookie, Boolean> fields, List<HeaderOrCookie> compared, Set<String> ignoredBodyFields) {

    public static ComparisonRules of(Resource resource) {
        NavigableMap<HeaderOrCookie, Boolean> fields = new TreeMap<>();
        Set<String> ignoredBodyFields = new HashSet<>();
        for (RequestComparison annotation : annotations(resource)) {
            compared(annotation).forEach(field -> fields.putIfAbsent(field, true));
            ignored(annotation).forEach(field -> fields.putIfAbsent(field, false));
            Collections.addAll(ignoredBodyFields, annotation.ignoredFields());
        }
        return of(fields, ignoredBodyFields);
    }

    private static ComparisonRules of(NavigableMap<HeaderOrCookie, Boolean> fields, Set<String> ignoredBodyFields) {
        List<HeaderOrCookie> compared =
                fields.keySet().stream().filter(fields::get).toList();
        return new ComparisonRules(Collections.unmodifiableSortedMap(fields), compared, Set.copyOf(ignoredBodyFields));
    }

    /** Returns rules that also compare these headers and cookies, except those that an annotation ignores. */
    ComparisonRules alsoComparing(Stream<HeaderOrCookie> further) {
        NavigableMap<HeaderOrCookie, Boolean> all = new TreeMap<>(fields);
        further.forEach(field -> all.putIfAbsent(field, true));
        return of(all, ignoredBodyFields);
    }

    /**
     * Returns the annotations that apply to the resource method, in order of precedence: those on the method come
     * before those on its class.
     */
    static List<RequestComparison> annotations(Resource resource) {
        return Stream.<AnnotatedElement>concat(resource.declarations(), Resource.hierarchy(resource.type()))
                .flatMap(place -> annotations(place, new HashSet<>()))
                .toList();
    }

    private static Stream<RequestComparison> annotations(AnnotatedElement place, Set<Class<?>> seen) {
        Stream<RequestComparison> own = Stream.ofNullable(place.getDeclaredAnnotation(RequestComparison.class));
        Stream<RequestComparison> ofAnnotations = Arrays.stream(place.getDeclaredAnnotations())
                .map(Annotation::annotationType)
                .filter(seen::add)
                .flatMap(type -> annotations(type, seen));
        return Stream.concat(own, ofAnnotations);
    }

    static Stream<HeaderOrCookie> compared(RequestComparison annotation) {
        return HeaderOrCookie.all(annotation.headers(), annotation.cookies());
    }

    static Stream<HeaderOrCookie> ignored(RequestComparison annotation) {
        return HeaderOrCookie.all(annotation.ignoredHeaders(), annotation.ignoredCookies());
    }
}
