// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.datasources;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Hashtable;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.naming.Context;
import javax.naming.NoInitialContextException;
import javax.naming.spi.InitialContextFactory;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.data.repository.Repository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.transaction.Transactional;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.agroal.api.AgroalDataSource;
import io.idempotent.Idempotent;
import io.idempotent.internal.cdi.InterceptedObservers;
import io.idempotent.testing.Application;
import io.idempotent.testing.Jpa;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** An application without settings declares its datasource in a way that only the server can resolve. */
@Isolated
class IndirectDatasourcesTest {
    private static final String BOOKS = "java:app/jdbc/books";
    private static final String DEFAULT = "java:comp/DefaultDataSource";
    private static final String REFERENCES = "java:comp/env/" + Bare.class.getName();
    private static final Map<String, Object> BOUND = new ConcurrentHashMap<>();

    @AutoClose
    private final AgroalDataSource books = JtaServer.pool(TestDatabase.H2.newUrl(), 5);

    @AutoClose
    private final AgroalDataSource other = JtaServer.pool(TestDatabase.H2.newUrl(), 5);

    @TempDir
    @SuppressWarnings("NullAway") // JUnit sets this field.
    Path module;

    /** Serves the names of {@link #BOUND}. Narayana tolerates a missing name only with this exception. */
    public static class Naming implements InitialContextFactory {
        @Override
        public Context getInitialContext(Hashtable<?, ?> environment) {
            return (Context) Proxy.newProxyInstance(
                    Naming.class.getClassLoader(),
                    new Class<?>[] {Context.class},
                    (_, method, arguments) -> method.getName().equals("lookup")
                            ? Optional.ofNullable(BOUND.get(arguments[0].toString()))
                                    .orElseThrow(NoInitialContextException::new)
                            : null);
        }
    }

    @ApplicationScoped
    static class Desk {
        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "lend", key = "#{book}")
        void lend(String book) {}
    }

    @Repository(dataStore = BOOKS)
    interface Books {}

    @ApplicationScoped
    static class GeneratedBooks implements Books {}

    @ApplicationScoped
    @SuppressWarnings("NullAway") // Only a server sets these fields.
    static class Bare {
        @Resource
        DataSource first;

        @Resource
        DataSource second;
    }

    @ApplicationScoped
    @SuppressWarnings("NullAway") // Only a server sets this field.
    static class Named {
        @Resource(lookup = "jdbc/named")
        DataSource named;
    }

    @Entity(name = "Book")
    public static class Book {
        @Id
        long id;
    }

    @BeforeEach
    void startNaming() {
        System.setProperty(Context.INITIAL_CONTEXT_FACTORY, Naming.class.getName());
    }

    @AfterEach
    void stopNaming() {
        System.clearProperty(Context.INITIAL_CONTEXT_FACTORY);
        BOUND.clear();
    }

    /** Starts an application without the extension that adds a datasource bean, and makes one call. */
    private void lend(Map<String, String> settings, Class<?>... beans) throws IOException {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {module.toUri().toURL()}, before)) {
            thread.setContextClassLoader(loader);
            try (Application application = Application.start(
                    settings,
                    weld -> weld.extensions(new TransactionExtension(), new InterceptedObservers())
                            .addBeanClasses(beans)
                            .addBeanClass(Desk.class))) {
                application.bean(Desk.class).lend("Emma");
            }
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static long countRecords(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery("SELECT COUNT(*) FROM idempotency_reservation")) {
            count.next();
            return count.getLong(1);
        }
    }

    @Test
    void repository_declaresItsDataStore() throws Exception {
        BOUND.put(BOOKS, books);

        lend(Map.of(), GeneratedBooks.class);

        assertThat(countRecords(books)).isOne();
    }

    @Test
    void repositoryBesideAnotherDatabase_leavesTheChoiceToTheUser() {
        BOUND.putAll(Map.of(BOOKS, books, "jdbc/named", other));

        assertThatThrownBy(() -> lend(Map.of(), GeneratedBooks.class, Named.class))
                .hasMessageContainingAll("IDEMPOTENT-204", BOOKS, "jdbc/named");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void repositoryOnTheSameDatabaseOrOnAUnit_changesNothing(boolean namesDatasource) throws Exception {
        BOUND.putAll(Map.of(BOOKS, namesDatasource ? other : "a persistence unit", "jdbc/named", other));

        lend(Map.of(), GeneratedBooks.class, Named.class);

        assertThat(countRecords(other)).isOne();
    }

    @Test
    void bareResources_countAsTheDatasourceThatTheyGet() throws Exception {
        BOUND.putAll(Map.of(REFERENCES + "/first", books, REFERENCES + "/second", books, DEFAULT, other));

        lend(Map.of(), Bare.class);

        assertThat(countRecords(books)).isOne();
    }

    @Test
    void bareResourcesOfTwoDatabases_leaveTheChoiceToTheUser() {
        BOUND.putAll(Map.of(REFERENCES + "/first", books, REFERENCES + "/second", other));

        assertThatThrownBy(() -> lend(Map.of(), Bare.class)).hasMessageContaining("IDEMPOTENT-204");
    }

    /** Opens a unit that names no datasource, and to which the server has given {@link #books}. */
    private EntityManagerFactory openUnit(Jpa provider) throws IOException {
        String name = Jpa.nameOfUnitOn(books);
        Files.writeString(
                Files.createDirectory(module.resolve("META-INF")).resolve("persistence.xml"),
                "<persistence><persistence-unit name='" + name + "'/></persistence>");
        return provider.on(books, Book.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"HIBERNATE", "ECLIPSELINK"})
    void unitWithoutADatasource_countsAsTheOneThatItGets(Jpa provider) throws Exception {
        BOUND.put(DEFAULT, other);

        try (LogBook log = LogBook.open();
                EntityManagerFactory _ = openUnit(provider)) {
            lend(Map.of());

            assertThat(log.warnings()).noneMatch(warning -> warning.startsWith("IDEMPOTENT-395"));
        }
        assertThat(countRecords(books)).isOne();
    }

    @Test
    void recordsInTheDefaultDatasource_areNotLeftInSilence() throws Exception {
        BOUND.put(DEFAULT, other);

        try (EntityManagerFactory _ = openUnit(Jpa.ECLIPSELINK)) {
            lend(Map.of("idempotent.datasource", DEFAULT));

            assertThatThrownBy(() -> lend(Map.of())).hasMessageContainingAll("IDEMPOTENT-204", "earlier records");
        }
    }
}
