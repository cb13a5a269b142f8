// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.operation;

import java.util.Optional;
import java.util.function.Supplier;

import io.idempotent.IdempotencyException;
import io.idempotent.internal.value.outcome.CallerTag;

/** Describes who makes a call, as far as that decides which stored outcomes the call may get. */
public interface CallerIdentity {
    /** Describes how the caller of a duplicate is related to the caller of the stored outcome. */
    enum Relation {
        SAME,
        /** Both are guests whom the settings allow, but their requests differ. They count as callers who share. */
        FELLOW_GUEST,
        OTHER
    }

    /** Returns the tag that is stored with the call's outcome. Without one, everyone who finds the record may get it. */
    Optional<CallerTag> storedTag();

    /** Compares this caller with the caller of a stored outcome, who is not {@link CallerTag#NOBODY}. */
    Relation relationTo(CallerTag first);

    /** Keeps another caller's outcome from this caller. If this method returns, it has ensured that in another way. */
    default void withhold(Supplier<IdempotencyException> rejection) {
        throw rejection.get();
    }

    /** The caller of a call that has nothing to show, such as a lock or an item of a batch. */
    record Irrelevant() implements CallerIdentity {
        @Override
        public Optional<CallerTag> storedTag() {
            return Optional.empty();
        }

        @Override
        public Relation relationTo(CallerTag first) {
            return Relation.SAME;
        }
    }

    /**
     * A user, the holder of a credential, or all guests together.
     *
     * @param ownsKey whether no other caller can find the record, so that the outcome needs no tag
     */
    record Known(CallerTag tag, boolean ownsKey) implements CallerIdentity {
        @Override
        public Optional<CallerTag> storedTag() {
            return ownsKey ? Optional.empty() : Optional.of(tag);
        }

        @Override
        public Relation relationTo(CallerTag first) {
            return tag.isSameCaller(first) ? Relation.SAME : Relation.OTHER;
        }
    }

    /** A guest whom only the settings allow, under a key that can be guessed. The tag's detail is the request. */
    record AllowedGuest(CallerTag tag) implements CallerIdentity {
        @Override
        public Optional<CallerTag> storedTag() {
            return Optional.of(tag);
        }

        @Override
        public Relation relationTo(CallerTag first) {
            if (tag.isSameCaller(first)) {
                return Relation.SAME;
            }
            return tag.hasNameOf(first) ? Relation.FELLOW_GUEST : Relation.OTHER;
        }
    }

    /**
     * A caller without a user, which equals no other caller in a request. Outside a request it is a job, a consumer or
     * the like, and may finish the call of any user.
     */
    record Unknown(Optional<CallerTag> storedTag, boolean isInRequest) implements CallerIdentity {
        @Override
        public Relation relationTo(CallerTag first) {
            return isInRequest ? Relation.OTHER : Relation.SAME;
        }
    }
}
