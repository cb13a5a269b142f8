// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.model;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

import io.idempotent.testing.Page;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks a model of the protocol in every order of steps and faults, for one key and a few attempts. The number of faults
 * is not limited. Read {@link Rule} and {@link World} first, and then {@link Protocol}.
 *
 * <p>The model runs none of the library's code. It knows nothing of HTTP, JPA, servers, jobs, batches, payloads or
 * isolation levels. Its progress means that a retry can get its turn, and not that it must: it has no notion of fairness.
 */
class ProtocolModelTest {
    private static final Set<Rule> NO_RULE = Set.of();

    @ParameterizedTest(name = "{0} with {1} attempts")
    @CsvSource({"ORDINARY, 3", "TOKEN, 2", "LOCK, 2", "REMOTE, 2"})
    void protocol_keepsEveryGuarantee(Operation operation, int attempts) {
        assertThat(new Search(operation, NO_RULE, attempts).findViolation(EnumSet.allOf(Guarantee.class)))
                .isEmpty();
    }

    @ParameterizedTest(name = "{0} with {1} attempts")
    @CsvSource({"TOKEN, 3", "LOCK, 3", "REMOTE, 3"})
    @Tag("slow")
    void protocol_keepsEveryGuarantee_withMoreAttempts(Operation operation, int attempts) {
        protocol_keepsEveryGuarantee(operation, attempts);
    }

    /** This prints the shortest path for each rule, which shows what the rule is for. */
    @ParameterizedTest
    @EnumSource
    void withoutAnyOneRule_itsGuaranteeBreaks(Rule rule) {
        Optional<String> violation = findViolation(rule, rule.operation, rule.guarantee);

        assertThat(violation).isPresent();
        System.out.println("Without " + rule + ". " + violation.orElseThrow());
    }

    @Test
    void violation_isDescribedByItsShortestPath() {
        assertThat(findViolation(
                        Rule.COMPLETE_ONLY_YOUR_OWN_RESERVATION, Operation.LOCK, Guarantee.ONLY_THE_OWNER_COMMITS))
                .hasValue("An attempt commits after it has lost its key: A arrives; A locks Redis; A reserves the key;"
                        + " A runs its method; the lease of A expires; the purge deletes the free row;"
                        + " A writes its outcome; A commits.");
    }

    @ParameterizedTest
    @EnumSource
    void evidencePage_namesEachRule(Rule rule) throws IOException {
        assertThat(Page.source("docs/internals/evidence.md")).contains("`" + rule + "`");
    }

    /** Uses as few attempts as the violation needs. */
    private static Optional<String> findViolation(Rule omitted, Operation operation, Guarantee guarantee) {
        return IntStream.rangeClosed(1, 3)
                .mapToObj(attempts -> new Search(operation, Set.of(omitted), attempts).findViolation(Set.of(guarantee)))
                .filter(Optional::isPresent)
                .findFirst()
                .orElse(Optional.empty());
    }
}
