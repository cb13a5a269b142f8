// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.jackson;

import java.lang.reflect.Type;
import java.util.function.BiFunction;

import jakarta.ws.rs.ext.ContextResolver;
import jakarta.ws.rs.ext.Provider;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonView;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.quarkus.resteasy.reactive.jackson.SecureField;

/** Entities whose salary Jackson hides, each in another way. */
public final class Staff {
    static final Secured SECURED = new Secured("Ann", "SECRET");
    static final Viewed VIEWED = new Viewed("Ann", "SECRET");
    static final Mapped MAPPED = new Mapped("Ann", "SECRET");
    static final Custom CUSTOM = new Custom("Ann", "SECRET");

    private Staff() {}

    public record Secured(
            @SecureField(rolesAllowed = "tester") String name,
            @SecureField(rolesAllowed = "admin") String salary) {}

    public record Viewed(
            @JsonView(Open.class) String name,
            @JsonView(Internal.class) String salary) {}

    public record Mapped(String name, String salary) {}

    public record Custom(String name, String salary) {}

    public interface Open {}

    public interface Internal {}

    @JsonIgnoreProperties("salary")
    interface WithoutSalary {}

    @Provider
    public static class Mappers implements ContextResolver<ObjectMapper> {
        @Override
        public ObjectMapper getContext(Class<?> type) {
            return type == Mapped.class ? new ObjectMapper().addMixIn(type, WithoutSalary.class) : null;
        }
    }

    public static class Writers implements BiFunction<ObjectMapper, Type, ObjectWriter> {
        @Override
        public ObjectWriter apply(ObjectMapper mapper, Type type) {
            return mapper.copy().addMixIn(Custom.class, WithoutSalary.class).writer();
        }
    }
}
