// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.existing;

import java.util.HashSet;
import java.util.Set;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

import io.idempotent.jaxrs.IdempotencyExceptionMapper;
import io.idempotent.jaxrs.IdempotencyFeature;

/** Two applications of one WAR serve {@link Cards}, and only the public one masks them. */
public final class TwoApplications {
    private TwoApplications() {}

    private static Set<Class<?>> commonAnd(Class<?>... own) {
        Set<Class<?>> classes = new HashSet<>(Set.of(own));
        classes.addAll(Set.of(
                Cards.class,
                Cards.Login.class,
                Cards.Crash.class,
                IdempotencyFeature.class,
                IdempotencyExceptionMapper.class));
        return classes;
    }

    @ApplicationPath("api")
    public static class Public extends Application {
        @Override
        public Set<Class<?>> getClasses() {
            return commonAnd(Cards.MaskingJson.class, Cards.DeclinedMapper.class);
        }
    }

    @ApplicationPath("internal")
    public static class Internal extends Application {
        @Override
        public Set<Class<?>> getClasses() {
            return commonAnd();
        }
    }
}
