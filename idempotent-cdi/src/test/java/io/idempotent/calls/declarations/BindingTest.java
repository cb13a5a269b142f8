// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.declarations;

import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.idempotent.AlreadySucceededException;
import io.idempotent.Idempotent;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A member that takes part in the binding would disable the interceptor wherever it is not at its default. */
class BindingTest {
    /** These need a resource method; the HTTP module's tests call such methods. */
    private static final Set<String> OF_REQUESTS =
            Set.of("type", "keyHeader", "anonymous", "replayStatuses", "onErrorStatus");

    @Test
    void everyMemberAtAnotherValue_isStillIntercepted() throws Exception {
        Idempotent annotation = EveryMember.class
                .getMethod("book", String.class, BigDecimal.class)
                .getAnnotation(Idempotent.class);
        for (Method member : Idempotent.class.getDeclaredMethods()) {
            // A period rules out several of the others; PeriodTest calls methods that have one.
            if (OF_REQUESTS.contains(member.getName()) || member.getName().equals("period")) {
                continue;
            }
            assertThat(Objects.deepEquals(member.invoke(annotation), member.getDefaultValue()))
                    .as("%s is at its default", member.getName())
                    .isFalse();
        }
        try (Application application = Application.start(
                Map.of("idempotent.datasource", "default"),
                EveryMember.class,
                EveryMember.Caller.class,
                EveryMember.Nobody.class,
                Ledger.class)) {
            application.execute(Ledger.table(application.database()));
            EveryMember bean = application.bean(EveryMember.class);
            bean.book("1", BigDecimal.ONE);
            assertThatExceptionOfType(AlreadySucceededException.class)
                    .isThrownBy(() -> bean.book("1", BigDecimal.ONE))
                    .satisfies(refusal -> assertThat(refusal.operation()).isEqualTo("every-member"));
            assertThat(application.bean(Ledger.class).rows("1")).isEqualTo(1);
        }
    }
}
