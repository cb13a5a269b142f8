// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.tasks;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Qualifier;
import jakarta.inject.Singleton;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;

import io.quarkus.arc.Unremovable;

/** Produces a second mapper, which writes no response. Its lookup of a bean must therefore cost no replay. */
@ApplicationScoped
public class ImportMapper {
    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Strict {}

    @Produces
    @Singleton
    @Strict
    @Unremovable
    Jsonb createMapper() {
        JsonbConfig usual = CDI.current().select(JsonbConfig.class).get();
        return JsonbBuilder.create(usual.withStrictIJSON(true));
    }
}
