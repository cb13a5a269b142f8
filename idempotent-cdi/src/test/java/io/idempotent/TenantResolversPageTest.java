// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

import jakarta.json.Json;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;

import io.agroal.api.AgroalDataSource;
import io.idempotent.spi.TenantResolver;
import io.idempotent.testing.Jpa;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.Page;
import io.idempotent.testing.TestDatabase;
import org.eclipse.microprofile.jwt.JsonWebToken;
import org.eclipse.persistence.annotations.Multitenant;
import org.hibernate.cfg.Configuration;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The resolvers of {@code docs/operations/multi-tenancy.md} that need the classes of a server. */
@Tag("slow")
class TenantResolversPageTest {
    private static Page.Application types;

    @Entity(name = "Invoice")
    @Multitenant
    public static class Invoice {
        @Id
        long id;
    }

    private record Token(Map<String, Object> claims) implements JsonWebToken {
        @Override
        public String getName() {
            return "alice";
        }

        @Override
        public Set<String> getClaimNames() {
            return claims.keySet();
        }

        @Override
        @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The API of MicroProfile JWT.
        public <T> T getClaim(String name) {
            return (T) claims.get(name);
        }
    }

    @BeforeAll
    static void compile(@TempDir Path folder) throws Exception {
        types = Page.compiled(
                folder,
                Page.snippet("HibernateTenants"),
                Page.snippet("EclipseLinkTenants"),
                Page.snippet("JwtTenants"));
    }

    /** Each has one injected field. */
    private static TenantResolver resolver(String name, Object injected) throws Exception {
        Object resolver = types.type(name).getConstructor().newInstance();
        Field field = resolver.getClass().getDeclaredFields()[0];
        field.setAccessible(true);
        field.set(resolver, injected);
        return (TenantResolver) resolver;
    }

    @Test
    void hibernate() throws Exception {
        AtomicReference<String> current = new AtomicReference<>("a");
        Configuration unit = new Configuration().setProperty("hibernate.connection.url", TestDatabase.H2.newUrl());
        unit.getProperties().put("hibernate.tenant_identifier_resolver", new CurrentTenantIdentifierResolver<String>() {
            @Override
            public String resolveCurrentTenantIdentifier() {
                return current.get();
            }

            @Override
            public boolean validateExistingCurrentSessions() {
                return false;
            }
        });
        try (EntityManagerFactory factory = unit.buildSessionFactory()) {
            TenantResolver resolver = resolver("HibernateTenants", factory);
            assertThat(resolver.tenant()).hasValue("a");
            current.set("b");
            assertThat(resolver.tenant()).hasValue("b");
            current.set(null);
            assertThatThrownBy(resolver::tenant).isInstanceOf(NullPointerException.class);
        }
    }

    @Test
    void eclipseLink() throws Exception {
        try (AgroalDataSource source = JtaServer.pool(TestDatabase.H2.newUrl(), 2);
                EntityManagerFactory factory = Jpa.ECLIPSELINK.on(source, Invoice.class);
                EntityManager ofA = factory.createEntityManager(Map.of("eclipselink.tenant-id", "a"));
                EntityManager ofB = factory.createEntityManager(Map.of("eclipselink.tenant-id", "b"));
                EntityManager ofNone = factory.createEntityManager()) {
            assertThat(resolver("EclipseLinkTenants", ofA).tenant()).hasValue("a");
            assertThat(resolver("EclipseLinkTenants", ofB).tenant()).hasValue("b");
            assertThatThrownBy(resolver("EclipseLinkTenants", ofNone)::tenant).isInstanceOf(NullPointerException.class);
        }
    }

    /** Servers return a custom claim as a String or as a JsonString. */
    @Test
    void jwtClaim() throws Exception {
        assertThat(resolver("JwtTenants", new Token(Map.of("tenant", "a"))).tenant())
                .hasValue("a");
        assertThat(resolver("JwtTenants", new Token(Map.of("tenant", Json.createValue("a"))))
                        .tenant())
                .hasValue("a");
        assertThatThrownBy(resolver("JwtTenants", new Token(Map.of()))::tenant).hasMessage("The token has no tenant");
    }
}
