// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import io.idempotent.it.scenarios.callers.Route;
import io.idempotent.it.scenarios.callers.Route.Call;
import io.idempotent.it.scenarios.callers.Route.Caller;
import io.idempotent.it.scenarios.callers.Route.Writes;

/** What a runtime cannot do, with or without the library. No other {@link Route} is exempt. */
enum ServerLimit {
    NO_EJBS,
    NO_JPA,
    /** With MariaDB's driver on an XA pool, a broken commit looks like a success. {@link CommitBreaks} shows it. */
    LOSES_COMMITS,

    /** The EJB container fails before any interceptor if an observer calls it after an XA transaction. */
    NO_EJB_AFTER_XA,

    /** An observer is still in the ended transaction. After a rollback, that looks like a timeout to the library. */
    OBSERVER_JOINS_ENDED_TRANSACTION,

    /** Below an EJB, {@code @Transactional} enlists no JDBC until the library runs there. {@link Call#NONE} shows it. */
    JDBC_BELOW_EJB;

    /** Returns whether the route ends with an exception at every delivery, so that it is not tried. */
    boolean forbids(Route route, boolean isXa) {
        boolean isAfterEnd = route.has(Caller.AFTER_SUCCESS, Caller.AFTER_FAILURE);
        return switch (this) {
            case NO_EJBS -> route.needsEjbs();
            case NO_JPA -> route.has(Writes.JPA);
            case NO_EJB_AFTER_XA -> isXa && isAfterEnd && route.needsEjbs();
            case OBSERVER_JOINS_ENDED_TRANSACTION ->
                isAfterEnd && route.joins() && route.has(Caller.AFTER_FAILURE, Call.EJB_REQUIRED);
            case JDBC_BELOW_EJB, LOSES_COMMITS -> false;
        };
    }

    /** Returns whether this limit causes a breach that {@link RoutedEvent} has found. */
    boolean explains(Route route, String breach) {
        return this == JDBC_BELOW_EJB
                && route.has(Caller.BEAN_BELOW_EJB)
                && !route.has(Writes.JPA)
                && (breach.equals("SURPLUS before")
                        || (breach.equals("SURPLUS after")
                                && route.has(Call.NONE, Call.EJB_REQUIRED, Call.EJB_REQUIRES_NEW)));
    }
}
