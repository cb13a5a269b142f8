// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.platform;

import java.io.IOException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class PayaraEnlistmentTest {
    public record Transaction(int getStatus) {}

    public record Component(String getInvocationType, Transaction getTransaction) {}

    public record Invocations(Component getCurrentInvocation) {}

    /** Stands in for the server's transaction manager. {@code EnterpriseIT} runs the real one. */
    public record Manager(Invocations invocationManager, Transaction getTransaction, StringBuilder steps) {
        public void preInvokeTx(boolean onlyForServlets) {
            steps.append(onlyForServlets ? "" : "enlist ");
        }

        public void postInvokeTx(boolean suspends, boolean onlyForServlets) {
            steps.append(onlyForServlets ? "" : " delist");
        }
    }

    /** The numbers are JTA's: 0 is active, 1 marked for rollback, 3 committed. */
    @ParameterizedTest
    @CsvSource({
        "EJB_INVOCATION, , 0, enlist work delist",
        "EJB_INVOCATION, , 1, enlist work delist",
        "EJB_INVOCATION, 3, 0, enlist work delist",
        "EJB_INVOCATION, 0, 0, work",
        "EJB_INVOCATION, , 3, work",
        "EJB_INVOCATION, , , work",
        "SERVLET_INVOCATION, , 0, work",
        ", , 0, work"
    })
    void onlyAComponentThatLacksTheTransaction_isEnlisted(
            String kind, Integer ofComponent, Integer ofThread, String expected) {
        Component component = kind == null ? null : new Component(kind, transaction(ofComponent));
        Manager manager = new Manager(new Invocations(component), transaction(ofThread), new StringBuilder());
        PayaraEnlistment.Hooks hooks = (PayaraEnlistment.Hooks) PayaraEnlistment.of(manager);
        IOException failure = new IOException();

        assertThatThrownBy(() -> hooks.around(() -> {
                    manager.steps().append("work");
                    throw failure;
                }))
                .isSameAs(failure);
        assertThat(manager.steps()).hasToString(expected);
    }

    @Test
    void unknownVersion_getsAWarning() {
        assertThat(PayaraEnlistment.of(new Object()).warning().orElseThrow().id())
                .isEqualTo("450");
        assertThat(PayaraEnlistment.warning()).isEmpty();
    }

    private static Transaction transaction(Integer status) {
        return status == null ? null : new Transaction(status);
    }
}
