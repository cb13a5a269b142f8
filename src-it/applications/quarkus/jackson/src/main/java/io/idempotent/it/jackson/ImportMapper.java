// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.jackson;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Qualifier;
import jakarta.inject.Singleton;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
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
    ObjectMapper createMapper() {
        ObjectMapper usual = CDI.current().select(ObjectMapper.class).get();
        return usual.copy().enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    }
}
