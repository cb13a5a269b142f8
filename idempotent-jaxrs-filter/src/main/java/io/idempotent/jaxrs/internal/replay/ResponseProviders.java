// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.List;
import java.util.stream.Stream;

import io.idempotent.jaxrs.internal.provider.Declarations;
import io.idempotent.jaxrs.internal.provider.HeaderFilter;

/**
 * The application's code between the commit of one resource method and its client. Only its registration and its
 * declarations count. Writers and exception mappers are missing here, because each outcome has its own.
 *
 * @param filters the response filters and writer interceptors
 * @param interceptors the CDI interceptors that get the result after it is stored
 * @param areDeclared whether all of these are declared to do the same in a replay
 * @param hasOnlyHeaderFilters whether each filter is a {@link HeaderFilter}
 */
record ResponseProviders(
        List<Class<?>> filters, List<Class<?>> interceptors, boolean areDeclared, boolean hasOnlyHeaderFilters) {
    /** Leaves out the platform's classes, and names each undeclared provider in the log. */
    static ResponseProviders of(List<Class<?>> allFilters, List<Class<?>> allInterceptors, Declarations declarations) {
        List<Class<?>> filters = findOwn(allFilters, declarations);
        List<Class<?>> interceptors = findOwn(allInterceptors, declarations);
        List<Class<?>> undeclared = Stream.concat(filters.stream(), interceptors.stream())
                .filter(provider -> !declarations.checkRepeatable(provider))
                .toList();
        return new ResponseProviders(
                filters, interceptors, undeclared.isEmpty(), filters.stream().allMatch(HeaderFilter::isProved));
    }

    private static List<Class<?>> findOwn(List<Class<?>> providers, Declarations declarations) {
        return providers.stream()
                .flatMap(provider -> declarations.findOwnClass(provider).stream())
                .distinct()
                .toList();
    }

    boolean isEmpty() {
        return filters.isEmpty() && interceptors.isEmpty();
    }

    /** Returns whether no provider can read or change the entity. */
    boolean leaveEntity() {
        return hasOnlyHeaderFilters && interceptors.isEmpty();
    }

    boolean hasFilters() {
        return !filters.isEmpty();
    }

    /** Keeps undeclared filters from adding headers to the replay of a response, because those could reveal something. */
    StoredResponse withoutFilterHeaders(StoredResponse response) {
        return areDeclared ? response : response.finished().noting(StoredResponse.SENT_HEADERS, "");
    }
}
