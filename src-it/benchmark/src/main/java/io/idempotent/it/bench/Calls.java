// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.util.List;
import java.util.concurrent.Callable;

/**
 * The library's side of each comparison, in an application of another release. Both class loaders share this interface,
 * so it has only the JDK's types.
 */
public interface Calls extends AutoCloseable {
    /** Returns one call for each pair of {@link InboxRows#pairs}. */
    List<Callable<?>> ofInbox(String row) throws Exception;

    /** Returns one call for each pair of {@link JavaFeatures#at}. */
    List<Callable<?>> ofFeatures(List<Integer> factors) throws Exception;

    /** Returns a first call that reserves its key. */
    Callable<?> first() throws Exception;

    /** Returns how often the work has run. */
    long executions();

    @Override
    void close();
}
