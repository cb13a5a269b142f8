// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** An application can catch a rejection by the class of its reason. */
class ExceptionClassesTest {

    @ParameterizedTest
    @CsvSource({
        "ANONYMOUS, io.idempotent.AnonymousCallerException",
        "ANSWER_GONE, io.idempotent.ResultGoneException",
        "FAILED, io.idempotent.CommittedFailureException",
        "INVALID_OPERATION, io.idempotent.InvalidOperationException",
        "LEASE_LOST, io.idempotent.LeaseLostException",
        "TOKEN_EXPIRED, io.idempotent.KeyExpiredException",
        "NOT_ALLOWED, io.idempotent.IdempotencyException"
    })
    void factory_returnsTheSubclass_withWhatTheConstructorSets(Refusal refusal, Class<?> type) {
        IdempotencyException plain = new IdempotencyException(refusal, "pay");

        assertThat(IdempotencyException.of(refusal, "pay"))
                .isExactlyInstanceOf(type)
                .matches(thrown -> !thrown.getClass().isAnnotationPresent(Deprecated.class), "is not deprecated")
                .hasMessage(plain.getMessage())
                .returns(refusal, IdempotencyException::refusal)
                .returns(plain.repeatAfter(), IdempotencyException::repeatAfter);
    }

    @Test
    void missingKey_canBeCaughtByEitherName() {
        assertThat(KeyInvalidException.missing("pay", "id", "is null"))
                .isInstanceOf(KeyMissingException.class)
                .returns(Refusal.KEY_MISSING, IdempotencyException::refusal)
                .returns("id", KeyInvalidException::part);
    }
}
