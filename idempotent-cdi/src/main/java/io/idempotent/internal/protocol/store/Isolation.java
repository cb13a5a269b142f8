// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

/** What the library knows about the isolation level at which the application's transactions read. */
public sealed interface Isolation {
    Isolation READ_COMMITTED = new ReadCommitted();
    Isolation UNKNOWN = new Unknown();

    /** Each statement sees what was committed before it. This includes READ UNCOMMITTED. */
    record ReadCommitted() implements Isolation {}

    /**
     * A transaction may miss what others commit while it runs.
     *
     * @param datasource how messages refer to the datasource
     * @param level the name of the level
     */
    record Higher(String datasource, String level) implements Isolation {}

    /** A datasource has given no connection, so a later try may find its level. */
    record Unreachable(Exception cause) implements Isolation {}

    /** There is no datasource to ask. */
    record Unknown() implements Isolation {}
}
