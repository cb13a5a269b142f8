// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

/** The reasons why it can be unknown whether an attempt took effect. */
public enum Doubt {
    /** The method failed, and a rollback does not undo its external side effects. */
    FAILED,
    /** The caller stopped waiting for the method, which may still be running. */
    ABANDONED,
    /** The lease expired before an outcome was recorded. */
    LEASE_ENDED;

    /**
     * Provides the constants of {@link Doubt} under their deprecated names.
     *
     * @deprecated use {@link Doubt}
     * @hidden
     */
    @Deprecated
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know the tag @hidden.
    public static final class Reason {
        /** An alias of {@link Doubt#FAILED}. */
        public static final Doubt FAILED = Doubt.FAILED;

        /** An alias of {@link Doubt#ABANDONED}. */
        public static final Doubt ABANDONED = Doubt.ABANDONED;

        /** An alias of {@link Doubt#LEASE_ENDED}. */
        public static final Doubt LEASE_ENDED = Doubt.LEASE_ENDED;

        private Reason() {}
    }
}
