// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceUnit;
import jakarta.persistence.TransactionRequiredException;
import jakarta.transaction.Transactional;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.constraints.Size;

import io.idempotent.Idempotent;
import io.idempotent.testkit.Deliveries;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The unit names another provider, datasource and dialect, and creates no tables. */
@Tag("slow")
@IdempotentTest
class JpaTest {
    private static final ClassLoader TESTS = JpaTest.class.getClassLoader();

    @Inject
    Invoices invoices;

    @Inject
    EntityManager entities;

    @PersistenceUnit(unitName = "shop")
    EntityManagerFactory factory;

    /** The other tests run without a persistence unit. */
    @BeforeAll
    static void addUnit() {
        Thread.currentThread().setContextClassLoader(new URLClassLoader(new URL[] {TESTS.getResource("jpa/")}, TESTS));
    }

    @AfterAll
    static void removeUnit() {
        Thread.currentThread().setContextClassLoader(TESTS);
    }

    @Test
    void entityAndRecord_commitTogether() throws Exception {
        Deliveries.crashBeforeCommit(() -> invoices.issue("O-1"));
        assertThat(count()).isZero();

        long id = Deliveries.assertOnce(() -> invoices.issue("O-1"), this::count);
        try (EntityManager own = factory.createEntityManager()) {
            assertThat(own.find(Invoice.class, id)).isNotNull();
        }
    }

    @Test
    void withoutTransaction_writesFail_andReadsHoldNoConnection() {
        assertThatThrownBy(() -> entities.persist(new Invoice())).isInstanceOf(TransactionRequiredException.class);
        assertThat(Stream.generate(this::count).limit(250)).containsOnly(0L);
    }

    @Test
    void invalidEntity_isRejected() {
        assertThatThrownBy(() -> invoices.issue("too long")).hasRootCauseInstanceOf(ConstraintViolationException.class);

        assertThat(count()).isZero();
    }

    private long count() {
        return entities.createQuery("SELECT COUNT(i) FROM Invoice i", Long.class)
                .getSingleResult();
    }

    @Entity(name = "Invoice")
    public static class Invoice {
        @Id
        @GeneratedValue
        long id;

        @Size(max = 3)
        String orderNo;
    }

    @ApplicationScoped
    static class Invoices {
        @PersistenceContext
        EntityManager entities;

        @Transactional
        @Idempotent(name = "issue", key = "#{order}")
        public long issue(String order) {
            Invoice invoice = new Invoice();
            invoice.orderNo = order;
            entities.persist(invoice);
            assertThat(entities.contains(invoice)).isTrue();
            return invoice.id;
        }
    }
}
