// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi.model;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.StoreContract;
import io.idempotent.testkit.StoreFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** For each rule of the SPI, a store that breaks it fails a test which the same store passes without that mistake. */
class WrongStoresTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** A test that involves timing can miss a mistake, for example if a busy machine delays its rival thread. */
    private static final int TRIES = 5;

    static Stream<Mistake.Case> cases() {
        return Stream.of(Mistake.values()).flatMap(Mistake::cases);
    }

    @Test
    void everyMethodOfTheSpi_canMakeAMistake() {
        assertThat(IdempotencyStore.class.getMethods())
                .extracting(Method::getName)
                .isSubsetOf(cases().map(Mistake.Case::method).toList());
    }

    /** Kotlin rejects a test class that inherits an implementation of the same method from both types. */
    @Test
    void storeContract_declaresNoDefaultMethodOfTheFixture() {
        List<String> defaults = Stream.of(StoreFixture.class.getMethods())
                .filter(Method::isDefault)
                .map(Method::getName)
                .toList();

        assertThat(StoreContract.class.getDeclaredMethods())
                .extracting(Method::getName)
                .doesNotContainAnyElementsOf(defaults);
    }

    @Test
    void correctStore_passesEveryTest() throws Exception {
        run(ModelFixture.of((method, mistake) -> false).contracts(PATIENCE), any -> true);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void wrongStore_failsItsTest(Mistake.Case wrong) {
        Duration longestStep = wrong.mistake() == Mistake.WAITS_WITHOUT_A_LIMIT ? Duration.ofMillis(50) : PATIENCE;

        assertThatThrownBy(
                        () -> {
                            for (int tried = 0; tried < TRIES; tried++) {
                                run(ModelFixture.of(wrong::isMade).contracts(longestStep), wrong.failingTest()::equals);
                            }
                        },
                        "%s",
                        wrong)
                .isInstanceOf(InvocationTargetException.class)
                .cause()
                .isInstanceOfAny(AssertionError.class, IllegalStateException.class);
    }

    private static void run(List<Object> contracts, Predicate<String> isChosen) throws ReflectiveOperationException {
        for (Object contract : contracts) {
            for (Method test : contract.getClass().getSuperclass().getDeclaredMethods()) {
                if (isChosen.test(test.getName()) && test.isAnnotationPresent(Test.class)) {
                    test.setAccessible(true);
                    test.invoke(contract);
                }
            }
        }
    }
}
