// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers.ejb;

import jakarta.ejb.ApplicationException;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.inject.Named;

import io.idempotent.Idempotent;
import io.idempotent.it.scenarios.callers.Failures;

/** An EJB under the default rules, which Java code calls. */
@Stateless
@Named("ejb")
public class EjbDesk implements Failures.Desk {
    @Inject
    Failures failures;

    @ApplicationException
    static class Annotated extends Exception {
        Annotated(String message) {
            super(message);
        }
    }

    @ApplicationException(inherited = false)
    static class NotInherited extends Exception {
        NotInherited(String message) {
            super(message);
        }
    }

    /** Only {@code ejb-jar.xml} declares it as an application exception. */
    public static class Described extends Exception {
        public Described(String message) {
            super(message);
        }
    }

    /** It is listed in {@code replayOn}, and rolls back. */
    public static class Listed extends Exception {
        public Listed(String message) {
            super(message);
        }
    }

    /** It is listed in {@code replayOn}, and commits. */
    @ApplicationException
    public static class Stored extends Exception {
        public Stored(String message) {
            super(message);
        }
    }

    @Override
    @Idempotent(
            name = "defaults-ejb",
            key = "#{event}",
            replayOn = {Listed.class, Stored.class},
            payload = {})
    public void book(String ending, String event) throws Exception {
        failures.writeAndFail(ending, event, exception(ending));
    }

    static Exception exception(String ending) {
        return switch (ending) {
            case "annotated" -> new Annotated(ending);
            case "inherited" -> new Annotated(ending) {};
            case "not-inherited" -> new NotInherited(ending) {};
            case "described" -> new Described(ending);
            case "listed" -> new Listed(ending);
            case "stored" -> new Stored(ending);
            default -> new Exception(ending);
        };
    }
}
