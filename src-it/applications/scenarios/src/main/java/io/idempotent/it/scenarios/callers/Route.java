// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Who makes an idempotent call in a server, which call it is, and how both write. */
public record Route(Caller caller, Call call, Writes writes) {
    /** The component that makes the call. It writes one row before the call and one after it. */
    public enum Caller {
        RESOURCE,
        TRANSACTIONAL_RESOURCE,
        /** The resource is transactional, and has a header key. */
        IDEMPOTENT_RESOURCE,
        BEAN,
        IDEMPOTENT_BEAN,
        USER_TRANSACTION,
        EJB,
        EJB_WITHOUT_TRANSACTION,
        EJB_WITH_USER_TRANSACTION,
        /** An EJB without a transaction calls a transactional CDI bean. */
        BEAN_BELOW_EJB,
        /** A transactional bean writes both rows, and its observer makes the call. */
        BEFORE_COMPLETION,
        AFTER_SUCCESS,
        AFTER_FAILURE
    }

    /** The entry into the library, and its transaction. */
    public enum Call {
        REQUIRED,
        CLAIMED,
        REQUIRES_NEW,
        NOT_SUPPORTED,
        BUILT_REQUIRED,
        BUILT_REQUIRES_NEW,
        BUILT_NOT_SUPPORTED,
        BATCH,
        EJB_REQUIRED,
        EJB_REQUIRES_NEW,
        DOCUMENT_NUMBER,
        /** The caller does not use the library. This control shows what the server does by itself. */
        NONE
    }

    /** How caller and call write. Without a transaction, JDBC takes the place of JPA. */
    public enum Writes {
        JPA,
        CLOSED_CONNECTION,
        /** The caller's connection stays open across the call. */
        OPEN_CONNECTION
    }

    /** What goes wrong in one delivery. */
    public enum Fault {
        NONE,
        /** The call throws, and its caller goes on to commit. */
        CAUGHT_EXCEPTION,
        EXCEPTION,
        /** The transaction of the call fails when it commits. The caller goes on if it can. */
        FAILED_COMMIT,
        CALLER_ROLLS_BACK,
        /** The call catches a real deadlock, and then writes. This fault and the following ones need an XA branch. */
        CAUGHT_DEADLOCK,
        /** The caller catches a real deadlock after the call, and then writes. */
        CALLER_CATCHES_DEADLOCK,
        /** The call writes, tries DDL, and throws. */
        DDL,
        /** The caller undoes the call with a savepoint, and commits its own writes. */
        SAVEPOINT
    }

    /** Returns every combination. */
    public static List<Route> all() {
        return Stream.of(Caller.values())
                .flatMap(caller -> Stream.of(Call.values())
                        .flatMap(call -> Stream.of(Writes.values()).map(writes -> new Route(caller, call, writes))))
                .toList();
    }

    /** Returns whether the route has any of these values. */
    public boolean has(Enum<?>... any) {
        return !Collections.disjoint(List.of(caller, call, writes), List.of(any));
    }

    public boolean needsEjbs() {
        return caller.name().contains("EJB") || call.name().contains("EJB");
    }

    public boolean hasIdempotentCaller() {
        return has(Caller.IDEMPOTENT_RESOURCE, Caller.IDEMPOTENT_BEAN);
    }

    /** Returns whether the call writes a row. */
    public boolean books() {
        return !has(Call.DOCUMENT_NUMBER, Call.NONE);
    }

    public boolean booksInTransaction() {
        return books() && !has(Call.NOT_SUPPORTED, Call.BUILT_NOT_SUPPORTED);
    }

    /** Returns whether the call joins a transaction that it finds. */
    public boolean joins() {
        return has(Call.REQUIRED, Call.CLAIMED, Call.BUILT_REQUIRED, Call.BATCH, Call.EJB_REQUIRED);
    }

    /** Returns whether a call without a result joins a transaction of its caller, directly and not in an observer. */
    public boolean isJoinedVoidCall() {
        return has(Call.CLAIMED, Call.BUILT_REQUIRED, Call.BATCH)
                && has(
                        Caller.TRANSACTIONAL_RESOURCE,
                        Caller.IDEMPOTENT_RESOURCE,
                        Caller.BEAN,
                        Caller.IDEMPOTENT_BEAN,
                        Caller.USER_TRANSACTION,
                        Caller.EJB,
                        Caller.EJB_WITH_USER_TRANSACTION);
    }

    @Override
    public String toString() {
        return caller + "/" + call + "/" + writes;
    }
}
