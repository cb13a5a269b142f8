// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.testkit;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;

import io.idempotent.junit.IdempotentTest;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Gives a bean a resource that only a server has. */
@IdempotentTest
class StandInTest {
    @Dependent
    static class Prices {
        @Resource(lookup = "java:app/currency")
        String currency;

        @Resource(name = "decimals")
        int decimals = 2;
    }

    @Dependent
    static class Resources {
        @Produces
        String currency() {
            return "EUR";
        }
    }

    @Test
    void producer_standsInForTheResource_andAnEntryWithoutAValueKeepsItsDefault(Prices prices) {
        assertEquals("EUR", prices.currency);
        assertEquals(2, prices.decimals);
    }
}
