// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.util.List;
import java.util.Optional;

import io.idempotent.Idempotent;
import io.idempotent.internal.check.BeanClassCheck;
import io.idempotent.internal.declaration.DeploymentContext;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.internal.value.result.JsonbResultCodec;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The library must reject a final idempotent method, because not every container does. */
class FinalMethodTest {

    static class Bean {
        @Idempotent(key = "#{order}")
        public final void pay(String order) {}
    }

    static class Fixed {
        @Idempotent(key = "#{order}")
        public void pay(String order) {}
    }

    @Test
    void finalMethod_isRejected() {
        assertThat(problems(Bean.class))
                .extracting(Problem::toString)
                .containsExactly(
                        "IDEMPOTENT-107 " + Bean.class.getName()
                                + "#pay(String): a final method cannot be intercepted; remove 'final', or in Kotlin add 'open'");
    }

    @Test
    void methodWithoutFinal_isAccepted() {
        assertThat(problems(Fixed.class)).isEmpty();
    }

    private static List<Problem> problems(Class<?> bean) {
        Settings settings =
                SettingsReader.read(name -> name.equals("idempotent.store") ? Optional.of("memory") : Optional.empty());
        return new BeanClassCheck(
                        new DeploymentContext(settings, false, Optional.of(new JsonbResultCodec()), false, none -> 0))
                .problems(bean.getName());
    }
}
