// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.datasources;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotency;
import io.idempotent.Idempotent;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Applications share the library's tables, and have operations of one name. */
@OnDatabases
class TwoApplicationsTest {
    private static final String TAKEN = "IDEMPOTENT-905 operation 'on-order'";

    private final TestDatabase database;
    private final String url;

    TwoApplicationsTest(TestDatabase database) {
        this.database = database;
        this.url = database.newUrl();
    }

    @ApplicationScoped
    static class Billing {
        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "on-order", key = "#{order}")
        String handle(long order) {
            return "billed";
        }
    }

    @ApplicationScoped
    static class Shipping {
        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "on-order", key = "#{order}")
        String handle(long order) {
            return "shipped";
        }
    }

    @ApplicationScoped
    static class RenamedShipping {
        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "ship", key = "#{order}")
        String handle(long order) {
            return "shipped";
        }
    }

    @ApplicationScoped
    static class BuildingShipping {
        @Inject
        Idempotency idempotency;

        String handle(long order) throws Exception {
            return idempotency
                    .operation("on-order", String.class)
                    .build()
                    .key(order)
                    .call(() -> "shipped");
        }
    }

    @ApplicationScoped
    static class Selling {
        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "stock", key = "#{article}", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        String change(long article) {
            return "sold";
        }
    }

    @ApplicationScoped
    static class Buying {
        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "stock", key = "#{article}", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        String change(long article) {
            return "bought";
        }
    }

    private Application start(String name, Class<?> bean, String... moreSettings) {
        Map<String, String> settings =
                new HashMap<>(Map.of("idempotent.datasource", "default", "quarkus.application.name", name));
        Stream.of(moreSettings).map(line -> line.split("=")).forEach(line -> settings.put(line[0], line[1]));
        return Application.startNode(database, JtaServer.pool(url, 5), settings, bean);
    }

    private String bill(String name) {
        try (Application application = start(name, Billing.class)) {
            return application.bean(Billing.class).handle(7);
        }
    }

    private String ship(String name, String... moreSettings) {
        try (Application application = start(name, Shipping.class, moreSettings)) {
            return application.bean(Shipping.class).handle(7);
        }
    }

    @Test
    void secondApplication_failsEachDeployment_andTheFirstStillStarts() {
        bill("billing");

        assertThatThrownBy(() -> ship("shipping")).hasStackTraceContaining(TAKEN);
        assertThatThrownBy(() -> ship("shipping")).hasStackTraceContaining(TAKEN);
        assertThat(bill("billing")).isEqualTo("billed");
    }

    @Test
    void anotherNameOrPrefix_letsBothWork() {
        bill("billing");

        assertThat(ship("shipping", "idempotent.sql.table-prefix=shipping_")).isEqualTo("shipped");
        try (Application application = start("shipping", RenamedShipping.class)) {
            assertThat(application.bean(RenamedShipping.class).handle(7)).isEqualTo("shipped");
        }
    }

    @Test
    void sharing_needsOneSuppressedStartup() {
        bill("billing");

        assertThat(ship("shipping", "idempotent.suppress-checks=on-order:905")).isEqualTo("billed");
        assertThat(ship("shipping")).isEqualTo("billed");
        assertThat(bill("billing")).isEqualTo("billed");
    }

    @Test
    void classThatMovesInANewVersion_findsItsRecords() {
        bill("shop-1.0");

        assertThat(ship("shop-1.1-SNAPSHOT")).isEqualTo("billed");
    }

    @Test
    void worker_sharesTheRecords_alsoWhileItsClassMoves() {
        bill("web");
        bill("worker");

        assertThat(ship("web")).isEqualTo("billed");
        assertThat(bill("worker")).isEqualTo("billed");
        assertThat(ship("worker")).isEqualTo("billed");
    }

    /** Like a node of an earlier release, it neither reads nor writes the owners. */
    @Test
    void applicationWithoutAName_isNotRejected_andTakesNoName() {
        ship("");
        bill("billing");

        assertThat(ship("")).isEqualTo("shipped");
    }

    @Test
    void operationOfABuilder_isRejectedWhenItIsDefined() {
        bill("billing");

        try (Application application = start("shipping", BuildingShipping.class)) {
            BuildingShipping shipping = application.bean(BuildingShipping.class);
            assertThatThrownBy(() -> shipping.handle(7)).hasMessageContaining(TAKEN);
            assertThatThrownBy(() -> shipping.handle(7)).hasMessageContaining(TAKEN);
        }
    }

    @Test
    void operationOfABuilder_isSharedWithAWorker_butNotWithAnotherClass() throws Exception {
        for (String name : List.of("web", "worker")) {
            try (Application application = start(name, BuildingShipping.class)) {
                assertThat(application.bean(BuildingShipping.class).handle(7)).isEqualTo("shipped");
            }
        }

        assertThatThrownBy(() -> bill("billing")).hasStackTraceContaining(TAKEN);
    }

    @Test
    void lock_mayBeShared() {
        try (Application shop = start("shop", Selling.class);
                Application purchasing = start("purchasing", Buying.class)) {
            assertThat(shop.bean(Selling.class).change(7)).isEqualTo("sold");
            assertThat(purchasing.bean(Buying.class).change(7)).isEqualTo("bought");
        }
    }
}
