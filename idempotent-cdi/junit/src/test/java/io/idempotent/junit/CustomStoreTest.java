// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

import io.idempotent.spi.IdempotencyStore;
import io.idempotent.testkit.TestRecords;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The application has {@code idempotent.store=custom}, and its store cannot be reached from the test. */
@Tag("slow")
@IdempotentTest(scripts = "/sales.sql")
class CustomStoreTest {
    @ApplicationScoped
    static class UnreachableStore {
        @Produces
        @ApplicationScoped
        IdempotencyStore store() {
            InvocationHandler handler = (self, method, arguments) -> {
                if (method.getName().equals("completesInTransaction")) {
                    return true;
                }
                throw new IllegalStateException("The application's store was asked");
            };
            return (IdempotencyStore) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {IdempotencyStore.class}, handler);
        }
    }

    @BeforeAll
    static void configureTheApplication() {
        System.setProperty("idempotent.store", "custom");
    }

    @AfterAll
    static void restore() {
        System.clearProperty("idempotent.store");
    }

    @Test
    void testsDatabase_replacesTheStore(Sales sales) throws Exception {
        sales.sell("S-1");
        sales.sell("S-1");
        assertThat(sales.rows("sale")).isOne();

        TestRecords.forgetAll();
        sales.sell("S-1");
        assertThat(sales.rows("sale")).isEqualTo(2);
    }

    @Nested
    @IdempotentTest(settings = "idempotent.store=custom")
    class SelectedByTheTest {
        @Test
        void store_isUsed(Sales sales) {
            assertThatThrownBy(() -> sales.sell("S-1")).hasRootCauseMessage("The application's store was asked");
        }
    }
}
