// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.util.List;
import java.util.Map;

import io.idempotent.deployment.ReconciledPrograms.AcknowledgingAFailure;
import io.idempotent.deployment.ReconciledPrograms.AlwaysJoining;
import io.idempotent.deployment.ReconciledPrograms.Charging;
import io.idempotent.deployment.ReconciledPrograms.First;
import io.idempotent.deployment.ReconciledPrograms.Forgetting;
import io.idempotent.deployment.ReconciledPrograms.OfAnother;
import io.idempotent.deployment.ReconciledPrograms.Second;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What is wrong with a program that asks for a reconciler: each message whole. */
@Tag("smoke")
class ReconciledProgramsTest {
    private static final Map<String, String> DATABASE = Map.of("idempotent.datasource", "default");
    private static final String BEAN =
            "recovery = RECONCILE needs a bean of type io.idempotent.spi.Reconciler with @Reconciles(\"charge\")";

    private static String problem(int id, Class<?> place, String text) {
        return Refusal.message(id, place.getName() + "#pay(String)", text);
    }

    @Test
    void withoutAReconciler_orWithThatOfAnother_isRejected() {
        String problem = problem(121, Charging.class, BEAN + ", but there is none");
        assertThat(Refusal.of(DATABASE, Charging.class)).containsExactly(problem);
        assertThat(Refusal.of(DATABASE, Charging.class, OfAnother.class)).containsExactly(problem);
        assertThat(Refusal.of(Refusal.MEMORY, Charging.class)).containsExactly(problem);
    }

    @Test
    void withTwoReconcilers_isRejected() {
        assertThat(Refusal.of(DATABASE, Charging.class, First.class, Second.class))
                .containsExactly(problem(
                        122,
                        Charging.class,
                        BEAN + ", but there are several; remove all but one, or give each @Reconciles with the name"
                                + " of its own operation"));
    }

    @Test
    void withOne_starts_alsoInMemory() {
        for (Map<String, String> settings : List.of(DATABASE, Refusal.MEMORY)) {
            Application.start(settings, Charging.class, First.class, OfAnother.class)
                    .close();
        }
    }

    @Test
    void whereItsRecordWouldGoWithTheCallersRollback_isRejected() {
        assertThat(Refusal.of(DATABASE, AlwaysJoining.class, First.class))
                .containsExactly(problem(
                        125,
                        AlwaysJoining.class,
                        "recovery = RECONCILE must survive a rollback, but the method always joins a transaction that"
                                + " has begun before; give it REQUIRES_NEW, or let it call an @Idempotent method of"
                                + " another bean that has it. With REQUIRES_NEW, its writes commit even if the caller"
                                + " rolls back"));
    }

    @Test
    void whereRedisAloneWouldLoseIt_isRejected() {
        Map<String, String> both =
                Map.of("idempotent.datasource", "default", "idempotent.redis.address", "redis://localhost:1");
        assertThat(Refusal.of(both, Forgetting.class, First.class))
                .containsExactly(problem(
                        120,
                        Forgetting.class,
                        "recovery = RECONCILE needs a database, since neither Redis nor a store bean retains calls in doubt;"
                                + " set idempotent.datasource and remove 'durability', or choose another recovery if"
                                + " a retry may repeat the method's effect"));
    }

    @Test
    void acknowledgingAFailure_isRejected() {
        assertThat(Refusal.of(DATABASE, AcknowledgingAFailure.class, First.class))
                .containsExactly(problem(
                        124,
                        AcknowledgingAFailure.class,
                        "'acknowledgeInDoubt' is 409, but must be a status from 200 to 299"));
    }
}
