// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** A request whose first delivery rolls back: which resource method serves it, what that calls, and how it fails. */
public record Rollback(Endpoint endpoint, Callee callee, Ending ending) {
    /** The resource method. It is transactional, unless its name begins with {@code PLAIN}. */
    public enum Endpoint {
        HEADER,
        OPTIONAL_HEADER,
        /** The header is optional, and the request has none. */
        WITHOUT_KEY,
        TOKEN,
        EXPRESSION,
        /** It has a header key, and returns a {@code CompletionStage}. */
        STAGE,
        /** It is not idempotent. */
        TRANSACTIONAL,
        PLAIN,
        PLAIN_STAGE,
        PLAIN_SUSPENDED,
        EJB_HEADER,
        EJB_EXPRESSION,
        /** It is not idempotent. */
        EJB
    }

    /** The idempotent service that the resource method calls. */
    public enum Callee {
        /** The resource method does the work itself. */
        NONE,
        BEAN,
        /** It is the method of another resource. */
        RESOURCE,
        STAGE,
        EJB
    }

    /** How the first delivery fails, and the status that it must get. {@link #ANY_5XX} allows each server error. */
    public enum Ending {
        FAILED_COMMIT(ANY_5XX),
        /** Before its commit fails, the request catches the {@code WebApplicationException} of a transactional bean. */
        FAILED_COMMIT_AFTER_CATCH(ANY_5XX),
        THROWS_WITH_ENTITY(402),
        THROWS_WITHOUT_ENTITY(404),
        RETURNS_429(429),
        RETURNS_502(502),
        RETURNS_503(503),
        /** The service returns 502, and the resource method returns 200 all the same. */
        IGNORES_502(ANY_5XX);

        private final int status;

        Ending(int status) {
            this.status = status;
        }

        int status() {
            return status;
        }

        public boolean allows(int actual) {
            return status == ANY_5XX ? actual >= 500 : actual == status;
        }
    }

    /** What earlier requests have done on the server's threads. */
    public enum History {
        THREW_WITH_ENTITY,
        THREW_WITHOUT_ENTITY,
        THREW_REDIRECT,
        FAILED_COMMIT,
        TIMED_OUT
    }

    private static final int ANY_5XX = 0;
    private static final List<Rollback> ALL = combinations();

    /** Returns every combination that has an idempotent call and a defined status. */
    public static List<Rollback> all() {
        return ALL;
    }

    private static List<Rollback> combinations() {
        return Stream.of(Endpoint.values())
                .flatMap(endpoint -> Stream.of(Callee.values())
                        .flatMap(callee -> Stream.of(Ending.values()).map(end -> new Rollback(endpoint, callee, end))))
                .filter(Rollback::isDefined)
                .toList();
    }

    private boolean isDefined() {
        if (has(Callee.NONE)) {
            if (has(Ending.IGNORES_502, Endpoint.TRANSACTIONAL, Endpoint.EJB) || !hasTransactionalEndpoint()) {
                return false;
            }
        } else if (!hasTransactionalEndpoint() && has(Ending.IGNORES_502)) {
            // The service has rolled back only its own transaction, and its caller may know better.
            return false;
        }
        // An EJB container wraps the exception, and not every JAX-RS runtime unwraps it.
        return !(needsEjbs() && has(Ending.THROWS_WITH_ENTITY, Ending.THROWS_WITHOUT_ENTITY));
    }

    /** Reads what {@link #event} has written. */
    static Rollback ofEvent(String event) {
        return all().get(Integer.parseInt(event.substring(0, event.indexOf('-'))));
    }

    /** Returns the key of an event, which tells the server what to stage. */
    public String event(String id) {
        return all().indexOf(this) + "-" + id;
    }

    /** Returns whether the combination has any of these values. */
    public boolean has(Enum<?>... any) {
        return !Collections.disjoint(List.of(endpoint, callee, ending), List.of(any));
    }

    public boolean needsEjbs() {
        return endpoint.name().startsWith("EJB") || has(Callee.EJB);
    }

    public boolean hasTransactionalEndpoint() {
        return !endpoint.name().startsWith("PLAIN");
    }

    @Override
    public String toString() {
        return "rollback/" + endpoint + "/" + callee + "/" + ending;
    }
}
