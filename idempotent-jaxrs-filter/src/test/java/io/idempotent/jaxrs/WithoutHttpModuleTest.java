// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.util.List;
import java.util.Optional;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.core.Response;

import io.idempotent.Idempotent;
import io.idempotent.internal.check.BeanClassCheck;
import io.idempotent.internal.declaration.DeploymentContext;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.internal.value.result.JsonbResultCodec;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What an application that has JAX-RS but lacks this module may return. */
class WithoutHttpModuleTest {

    static class ReturningAResponse {
        @POST
        @Idempotent(key = "#{order}")
        public Response pay(String order) {
            return Response.ok(order).build();
        }
    }

    static class ReturningTheEntity {
        @POST
        @Idempotent(key = "#{order}")
        public String pay(String order) {
            return order;
        }
    }

    @Test
    void response_needsTheModule() {
        assertThat(problems(ReturningAResponse.class, false))
                .extracting(Problem::id)
                .containsExactly("184");
        assertThat(problems(ReturningAResponse.class, true)).isEmpty();
    }

    @Test
    void entity_needsNoModule() {
        assertThat(problems(ReturningTheEntity.class, false)).isEmpty();
    }

    private static List<Problem> problems(Class<?> resource, boolean hasModule) {
        Settings settings =
                SettingsReader.read(name -> Optional.of("memory").filter(store -> name.equals("idempotent.store")));
        return new BeanClassCheck(new DeploymentContext(
                        settings, false, Optional.of(new JsonbResultCodec()), hasModule, operation -> 0))
                .problems(resource.getName());
    }
}
