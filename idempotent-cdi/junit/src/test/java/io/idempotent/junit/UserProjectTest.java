// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.idempotent.testing.Page;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

import static org.assertj.core.api.Assertions.assertThat;

/** Compiles and launches the tests of the guide, and tests with mistakes. */
@Tag("slow")
class UserProjectTest extends AbstractProjectTest {
    private static final String RUNTIME =
            "@java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME)";
    private static final String LIMITS = """
            package limits;

            import io.idempotent.junit.*;
            import jakarta.enterprise.context.*;
            import jakarta.inject.*;
            import jakarta.transaction.*;
            import org.junit.jupiter.api.*;

            interface Archive { void store(); }
            @jakarta.ejb.Stateless class ArchiveBean implements Archive { public void store() {} }
            @IdempotentTest class EjbField { @Inject Archive archive; @Test void run() {} }
            @IdempotentTest class EjbParameter { @Test void run(Archive archive) {} }
            @IdempotentTest class EjbAnnotation { @jakarta.ejb.EJB Archive archive; @Test void run() { archive.store(); } }
            @IdempotentTest class QuarkusConstructor {
                @ApplicationScoped static class Till { Till(javax.sql.DataSource database) {} }
                @Dependent static class Shop { @Inject Till till; }
                @Test void run() {}
            }
            @IdempotentTest class QuarkusSingleton {
                @Singleton static class Prices {}
                @Test void run() { jakarta.enterprise.inject.spi.CDI.current().select(Prices.class).get(); }
            }
            @IdempotentTest class QuarkusField { @jakarta.inject.Named String name; @Test void run() { name.length(); } }
            @IdempotentTest class Panache { @Test void run() { io.quarkus.hibernate.orm.panache.Base.count(); } }
            @jakarta.data.repository.Repository interface Books {}
            @IdempotentTest class DataRepository { @Inject Books books; @Test void run() {} }
            @IdempotentTest class TransactionalMethod { @Test @Transactional void run() { Assertions.fail(); } }
            @IdempotentTest class TransactionalSetup {
                @BeforeEach @Transactional void fill(jakarta.persistence.EntityManager entities) { entities.persist(""); }
                @Test void run() {}
            }
            @Transactional @IdempotentTest(settings = "idempotent-junit.validation=false") class Passing {
                @Dependent static class Desk { void book(@jakarta.validation.constraints.NotNull String id) {} }
                @Test void run(Desk desk) { desk.book(null); }
                @Test void skip() { Assumptions.abort(); }
            }
            """;

    @Test
    void guide_passes() throws Exception {
        Page.compiled(
                folder,
                Page.snippet("tutorial/Ledger"),
                Page.of("start/keys.md", "Payment", "PaymentDesk"),
                Page.snippet("tutorial/PaymentDeskTest"));

        TestExecutionSummary summary = launch("shop.PaymentDeskTest");

        assertThat(summary.getFailures()).extracting(Failure::getException).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name=value            | (settings = "lease")               | @Test void run() {}
            not on the class path | (scripts = "absent.sql")           | @Test void run() {}
            IDEMPOTENT-201        | (settings = "idempotent.lease=30") | @Test void run() {}
            true or false         | (settings = "idempotent-junit.ejbs=ture") | @Test void run() {}
            eclipselink or        | (settings = "idempotent-junit.jpa=toplink") | @Test void run() {}
            WELD-001408           | () | @jakarta.inject.Inject Runnable absent; @Test void run() {}
            remove the @WeldSetup | () | @WeldSetup Object weld = WeldInitiator.ofTestPackage(); @Test void run() {}
            a transaction open    | () | @Test void run(UserTransaction open) throws Exception { open.begin(); }
            its own container     | @TestInstance(PER_CLASS) | @Nested @IdempotentTest class In { @Test void run() {} }
            """)
    void mistake_isNamed_andSparesTheNextTest(String message, String declaration, String body) throws Exception {
        String source = """
                import static org.junit.jupiter.api.TestInstance.Lifecycle.*;
                import io.idempotent.junit.*;
                import jakarta.transaction.*;
                import org.jboss.weld.junit5.*;
                import org.junit.jupiter.api.*;

                @IdempotentTest %s class Wrong { %s }
                @IdempotentTest class Next { @Test void run() { io.idempotent.testkit.TestRecords.forgetAll(); } }
                """.formatted(declaration, body);
        Page.compile(folder, List.of(Files.writeString(folder.resolve("Wrong.java"), source)));

        TestExecutionSummary summary = launch("Wrong", "Next");

        assertThat(summary.getFailures())
                .extracting(Failure::getException)
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasStackTraceContaining(message));
        assertThat(summary.getTestsSucceededCount()).isOne();
    }

    /** One project has all cases, with stand-ins for the classes of Quarkus and Jakarta Data. */
    @Test
    void limit_isNamedWithItsCure_andFailsNoTestThatPasses() throws Exception {
        Map<String, String> cures = Map.of(
                "EjbField", "idempotent-junit.ejbs=true",
                "EjbParameter", "idempotent-junit.ejbs=true",
                "EjbAnnotation", "leaves the @EJB fields of a test null",
                "QuarkusConstructor", "constructor that lacks @Inject. Add @Inject",
                "QuarkusSingleton", "List the class in 'include'",
                "QuarkusField", "no injection without @Inject",
                "Panache", "cannot run Panache, whose methods Quarkus generates. Use @QuarkusTest",
                "DataRepository", "hibernate-processor",
                "TransactionalMethod", "ignores @Transactional",
                "TransactionalSetup", "ignores @Transactional");
        Page.compile(
                folder,
                List.of(
                        source(
                                "Repository",
                                "package jakarta.data.repository; " + RUNTIME + " public @interface Repository {}"),
                        source("Quarkus", "package io.quarkus.runtime; class Quarkus {}"),
                        source("Base", """
                                package io.quarkus.hibernate.orm.panache;
                                public class Base { public static void count() { throw new IllegalStateException(); } }
                                """),
                        source("Cases", LIMITS)));

        TestExecutionSummary summary = launch(Stream.concat(cures.keySet().stream(), Stream.of("Passing"))
                .map(name -> "limits." + name)
                .toArray(String[]::new));

        assertThat(summary.getFailures()).extracting(Failure::getException).hasSameSizeAs(cures.keySet());
        assertThat(summary.getFailures()).allSatisfy(failure -> {
            MethodSource test =
                    (MethodSource) failure.getTestIdentifier().getSource().orElseThrow();
            assertThat(failure.getException())
                    .hasMessageContaining(cures.get(test.getJavaClass().getSimpleName()));
        });
        assertThat(summary.getTestsSucceededCount()).isOne();
        assertThat(summary.getTestsAbortedCount()).isOne();
    }

    @Test
    void persistenceXmlWithoutAVersion_isRead() throws Exception {
        Files.writeString(Files.createDirectory(folder.resolve("META-INF")).resolve("persistence.xml"), """
                <persistence xmlns="https://jakarta.ee/xml/ns/persistence">
                  <persistence-unit name="newer"/>
                </persistence>
                """);
        Page.compile(folder, List.of(source("Newer", """
                @io.idempotent.junit.IdempotentTest class Newer { @org.junit.jupiter.api.Test void run() {} }
                """)));

        assertThat(launch("Newer").getTestsSucceededCount()).isOne();
    }

    /** The observer is the first to use the persistence unit, so Hibernate creates the tables during its transaction. */
    @Test
    void transactionalStartupObserver_findsTheTables() throws Exception {
        Files.writeString(Files.createDirectory(folder.resolve("META-INF")).resolve("persistence.xml"), """
                <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                  <persistence-unit name="samples">
                    <properties>
                      <property name="jakarta.persistence.schema-generation.database.action" value="drop-and-create"/>
                    </properties>
                  </persistence-unit>
                </persistence>
                """);
        Page.compile(folder, List.of(source("Seeded", """
                package samples;

                import jakarta.enterprise.event.*;
                import jakarta.persistence.*;
                import org.junit.jupiter.api.*;

                @Entity class Sample { @Id @GeneratedValue long id; }
                @jakarta.enterprise.context.ApplicationScoped class Samples {
                    @jakarta.inject.Inject EntityManager entities;
                    @jakarta.transaction.Transactional void fill(@Observes Startup event) { entities.persist(new Sample()); }
                }
                @io.idempotent.junit.IdempotentTest class Seeded {
                    @Test void run(EntityManager entities) {
                        Assertions.assertEquals(1, entities.createQuery("from Sample", Sample.class).getResultList().size());
                    }
                }
                """)));

        TestExecutionSummary summary = launch("samples.Seeded");

        assertThat(summary.getFailures()).extracting(Failure::getException).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isOne();
    }

    @Test
    void deployedOperations_listsEjbs_andNoticesARename() throws Exception {
        Path file = folder.resolve("operations.txt");
        String project = """
                import io.idempotent.*;

                @jakarta.ejb.Stateless class Till { @Idempotent(name = "pay", key = "#{id}") public void pay(String id) {} }
                @jakarta.ejb.Singleton class Safe { @Idempotent(name = "lock", key = "#{id}") public void lock(long id) {} }
                @io.idempotent.junit.IdempotentTest class Unchanged {
                    @org.junit.jupiter.api.Test void run() {
                        io.idempotent.testkit.DeployedOperations.assertUnchanged(java.nio.file.Path.of("%s"));
                    }
                }
                """.formatted(file);
        Page.compile(folder, List.of(source("Unchanged", project)));
        moveToJar("Safe.class", "module.jar", "META-INF/ejb-jar.xml");
        assertThat(launch("Unchanged").getFailures()).hasSize(1);
        assertThat(Files.move(folder.resolve("operations.txt.new"), file))
                .content()
                .contains("operation pay\n  store: database\n  key: #{id} text\n", "operation lock\n");
        assertThat(launch("Unchanged").getTestsSucceededCount()).isOne();

        Page.compile(folder, List.of(source("Unchanged", project.replace("\"pay\"", "\"pay2\""))));

        assertThat(launch("Unchanged").getFailures())
                .extracting(Failure::getException)
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasMessageContaining("operation pay is gone"));
    }

    @Test
    void olderLibrary_isNamed() throws Exception {
        Page.compile(
                folder,
                List.of(
                        source("Log", "package logs; public class Log { public static void open() {} }"),
                        source("Conflict", """
                @io.idempotent.junit.IdempotentTest class Conflict { @org.junit.jupiter.api.Test void run() { logs.Log.open(); } }
                """)));
        Page.compile(folder, List.of(source("Log", "package logs; public class Log {}")));
        moveToJar("logs/Log.class", "logs-1.0.jar");

        assertThat(launch("Conflict").getFailures())
                .extracting(Failure::getException)
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasMessageContaining("versions conflict: logs-1.0.jar."));
    }
}
