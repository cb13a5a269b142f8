// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import jakarta.ejb.ApplicationException;

/** The kinds of exceptions that an EJB container tells apart. */
@SuppressWarnings("serial")
public final class Failures {
    private Failures() {}

    @ApplicationException
    public static class Committing extends RuntimeException {}

    public static class Inheriting extends Committing {}

    @ApplicationException(inherited = false)
    public static class NotInherited extends RuntimeException {}

    public static class Disinherited extends NotInherited {}

    @ApplicationException(rollback = true)
    public static class RollingBack extends Exception {}

    public static class InDescriptor extends RuntimeException {}
}
