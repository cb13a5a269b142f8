// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.tenants;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotency;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.spi.TenantResolver;
import io.idempotent.testing.Application;
import io.idempotent.testing.TestDatabase;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;
import org.hibernate.engine.transaction.jta.platform.internal.JBossStandAloneJtaPlatform;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Each tenant has a schema, or a role, that the method chooses on the connection of its transaction. */
@Tag("slow")
class SchemaPerTenantTest {
    private final String north = "north" + UUID.randomUUID().toString().replace("-", "");
    private final String south = "south" + UUID.randomUUID().toString().replace("-", "");

    private Application application;
    private String home;

    /** The tenant of a request. */
    @ApplicationScoped
    static class Present implements TenantResolver {
        private volatile Optional<String> name = Optional.empty();

        @Override
        public Optional<String> tenant() {
            return name;
        }

        void is(String tenant) {
            name = Optional.of(tenant);
        }
    }

    /** The business logic. */
    interface Work {
        void on(DataSource source) throws SQLException;
    }

    @ApplicationScoped
    static class Office {
        @Inject
        DataSource source;

        @Transactional(rollbackOn = SQLException.class)
        @Idempotent(
                name = "invoice",
                key = "#{invoice}",
                payload = {})
        void book(String invoice, Work work) throws SQLException {
            work.on(source);
        }

        @Transactional(rollbackOn = SQLException.class)
        void plain(Work work) throws SQLException {
            work.on(source);
        }
    }

    /** A service that has read something of its tenant's before it calls. */
    @ApplicationScoped
    static class Caller {
        @Inject
        DataSource source;

        @Inject
        Office office;

        @Transactional(rollbackOn = SQLException.class)
        void receive(String invoice, Work before, Work work) throws SQLException {
            before.on(source);
            office.book(invoice, work);
        }
    }

    /** Gives Hibernate a connection in the tenant's schema, and leaves it to the pool to take that back. */
    static final class Schemas extends AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String> {
        private static final long serialVersionUID = 1L;

        private final transient DataSource source;

        Schemas(DataSource source) {
            this.source = source;
        }

        @Override
        protected DataSource selectAnyDataSource() {
            return source;
        }

        @Override
        protected DataSource selectDataSource(String tenant) {
            return source;
        }

        @Override
        public Connection getConnection(String tenant) throws SQLException {
            Connection connection = source.getConnection();
            connection.setSchema(tenant);
            return connection;
        }
    }

    @BeforeEach
    void start() {
        application = Application.start(
                TestDatabase.POSTGRESQL,
                Map.of("idempotent.datasource", "default"),
                Office.class,
                Caller.class,
                Present.class);
        home = application.text("SELECT current_schema()");
        for (String tenant : new String[] {north, south}) {
            application.execute("CREATE SCHEMA " + tenant);
            application.execute("CREATE TABLE " + tenant + ".invoice(id BIGINT GENERATED ALWAYS AS IDENTITY)");
        }
    }

    @AfterEach
    void stop() {
        application.close();
    }

    private static Work statements(String... all) {
        return source -> {
            try (Connection connection = source.getConnection();
                    Statement statement = connection.createStatement()) {
                for (String sql : all) {
                    statement.execute(sql);
                }
            }
        };
    }

    private void deliverTwice(String tenant, Work work) throws SQLException {
        application.bean(Present.class).is(tenant);
        application.bean(Office.class).book("I-1", work);
        application.bean(Office.class).book("I-1", work);
    }

    private long invoices(String tenant) {
        return application.number("SELECT COUNT(*) FROM " + tenant + ".invoice");
    }

    private SessionFactory hibernate() {
        Configuration settings = new Configuration();
        settings.getProperties()
                .putAll(Map.of(
                        "hibernate.multi_tenant_connection_provider", new Schemas(application.bean(DataSource.class)),
                        "hibernate.transaction.coordinator_class", "jta",
                        "hibernate.transaction.jta.platform", new JBossStandAloneJtaPlatform()));
        return settings.buildSessionFactory();
    }

    private static Work insertBy(SessionFactory hibernate, String tenant) {
        return source -> {
            try (Session session =
                    hibernate.withOptions().tenantIdentifier((Object) tenant).openSession()) {
                session.createNativeMutationQuery("INSERT INTO invoice DEFAULT VALUES")
                        .executeUpdate();
            }
        };
    }

    @Test
    void hibernatesTenants_workWithoutTheLibrary() throws Exception {
        try (SessionFactory hibernate = hibernate()) {
            application.bean(Office.class).plain(insertBy(hibernate, north));
        }
        assertThat(invoices(north)).isOne();
    }

    @Test
    void hibernatesTenants_bookOnceEach() throws Exception {
        try (SessionFactory hibernate = hibernate()) {
            deliverTwice(north, insertBy(hibernate, north));
            deliverTwice(south, insertBy(hibernate, south));
        }
        assertThat(invoices(north)).isOne();
        assertThat(invoices(south)).isOne();
    }

    /** As after a migration tool has run one set of scripts in every schema. */
    @Test
    void hibernatesTenants_withOurTablesInEachSchema_bookOnceEach() throws Exception {
        for (String table : new String[] {"idempotency_reservation", "idempotency_lease", "idempotency_series"}) {
            application.execute(
                    "CREATE TABLE " + north + "." + table + " (LIKE " + home + "." + table + " INCLUDING ALL)");
        }
        try (SessionFactory hibernate = hibernate()) {
            deliverTwice(north, insertBy(hibernate, north));
        }
        assertThat(invoices(north)).isOne();
    }

    @Test
    void schemaThatTheCallerHasChosen_booksOnce() throws Exception {
        application.bean(Present.class).is(north);
        for (int delivery = 0; delivery < 2; delivery++) {
            application
                    .bean(Caller.class)
                    .receive(
                            "I-1",
                            statements("SET LOCAL search_path TO " + north),
                            statements("INSERT INTO invoice DEFAULT VALUES"));
        }
        assertThat(invoices(north)).isOne();
    }

    @Test
    void searchPathThatKeepsTheCommonSchema_booksOnceEach() throws Exception {
        for (String tenant : new String[] {north, south}) {
            deliverTwice(
                    tenant,
                    statements(
                            "SET LOCAL search_path TO " + tenant + ", " + home, "INSERT INTO invoice DEFAULT VALUES"));
            assertThat(invoices(tenant)).isOne();
        }
    }

    /** Row-level security: the transaction goes on under a role that was granted what docs/operations/tables.md names. */
    @Test
    void roleOfTheTenant_booksOnce() throws Exception {
        application.execute("CREATE ROLE " + north);
        application.execute("GRANT USAGE ON SCHEMA " + north + ", " + home + " TO " + north);
        application.execute(
                "GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA " + north + ", " + home + " TO " + north);
        deliverTwice(north, statements("SET LOCAL ROLE " + north, "INSERT INTO " + north + ".invoice DEFAULT VALUES"));
        assertThat(invoices(north)).isOne();
    }

    @Test
    void batch_belongsToOneTenant() throws Exception {
        IdempotentOperation<Void> book =
                application.bean(Idempotency.class).operation("invoices").build();
        Present present = application.bean(Present.class);
        for (String tenant : List.of(north, south, north)) {
            present.is(tenant);
            Work insert = statements("SET LOCAL search_path = " + tenant, "INSERT INTO invoice DEFAULT VALUES");
            book.runBatch(List.of("I-1", "I-2"), book::key, invoice -> insert.on(application.bean(DataSource.class)));
        }

        assertThat(List.of(invoices(north), invoices(south))).containsOnly(2L);
        assertThatThrownBy(() -> book.runBatch(
                        List.of(north, south),
                        tenant -> {
                            present.is(tenant);
                            return book.key("I-3");
                        },
                        tenant -> {}))
                .hasMessageContaining("a batch for each tenant");
    }
}
