// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.idempotent.testing.Page;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

import static org.assertj.core.api.Assertions.assertThat;

/** Launches projects with session beans, descriptors, further modules and mappings for EclipseLink. */
@Tag("slow")
class EjbProjectTest extends AbstractProjectTest {
    private static final String HEADER = """
            package shop;

            import io.idempotent.*;
            import io.idempotent.junit.*;
            import jakarta.enterprise.context.Dependent;
            import jakarta.enterprise.inject.Produces;
            import jakarta.annotation.*;
            import jakarta.ejb.*;
            import jakarta.enterprise.event.Event;
            import jakarta.enterprise.event.Observes;
            import jakarta.enterprise.event.TransactionPhase;
            import jakarta.inject.Inject;
            import jakarta.interceptor.*;
            import jakarta.persistence.*;
            import java.lang.annotation.*;
            import java.util.concurrent.*;
            import org.junit.jupiter.api.*;

            @IdempotentTest(settings = "idempotent-junit.ejbs=true") abstract class WithEjbs {}
            """;

    /** One test calls the bean {@code Till} and hides its failure. The other one calls another bean. */
    private static final String CALLERS = """
            @Stateless class Other { public void run() {} }
            class UsesOther extends WithEjbs { @EJB Other other; @Test void run() { other.run(); } }
            class UsesTill extends WithEjbs {
                @EJB Till till;
                @Test void run() { try { till.run(); } catch (Exception hidden) {} }
            }
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @AfterCompletion | @Stateful  | @AfterCompletion void end(boolean committed) {}                             | ''
            EXTENDED         | @Stateful  | @PersistenceContext(type = PersistenceContextType.EXTENDED) EntityManager it; | ''
            createTimer      | @Stateless | @Resource TimerService it;                    | it.createTimer(1, "");
            isCallerInRole   | @Stateless | @Resource SessionContext it;                  | it.isCallerInRole("");
            no such bean     | @Stateless | @EJB(beanName = "absent") Runnable it;        | it.run();
            a JNDI lookup    | @Stateless | ''                                            | javax.naming.InitialContext.doLookup("java:comp/env/it");
            JMSContext       | @Stateless @Asynchronous | @Inject jakarta.jms.JMSContext it; | it.createProducer();
            several calls    | @Stateful @TransactionManagement(TransactionManagementType.BEAN) | @Resource SessionContext it; | it.getUserTransaction().begin();
            """)
    void featureOfAServer_failsOnlyTheTestThatReachesIt(String name, String kind, String member, String body)
            throws IOException {
        compile(CALLERS
                + "%s class Till { %s public void run() throws Exception { %s } }".formatted(kind, member, body));

        assertFails("UsesTill", name);
        assertPasses("UsesOther");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            target/classes/META-INF | @Stateless | trans-attribute       | <container-transaction><method><ejb-name>Till</ejb-name></method><trans-attribute>Never</trans-attribute></container-transaction>
            target/classes/META-INF | ''         | ejb-class             | <session><ejb-name>till</ejb-name><ejb-class>shop.Till</ejb-class></session>
            src/main/webapp/WEB-INF | @Stateless | interceptor-binding   | <interceptor-binding><ejb-name>Till</ejb-name></interceptor-binding>
            src/main/webapp/WEB-INF | @Stateless | application-exception | <application-exception><exception-class>java.lang.SecurityException</exception-class></application-exception>
            """)
    void entryOfADescriptor_failsOnlyTheTestThatReachesIt(String place, String kind, String name, String xml)
            throws IOException {
        write(
                place + "/ejb-jar.xml",
                "<ejb-jar>" + xml
                        + "<session><ejb-name>Other</ejb-name><transaction-type>Container</transaction-type></session></ejb-jar>");
        compile(CALLERS + kind + " class Till { public void run() { throw new SecurityException(); } }");

        assertFails("UsesTill", "<" + name + "> in");
        assertPasses("UsesOther");
    }

    @Test
    void failedDeployment_isReportedOnceForAClass() throws IOException {
        compile("""
                @Dependent class Till { @Idempotent public void run() {} }
                @IdempotentTest class Selling { @Inject Till till; @Test void one() {} @Test void two() {} }
                """);

        assertFails("Selling", "IDEMPOTENT-110");
    }

    @Test
    void attributeOnWhichServersDiffer_isRejected() throws IOException {
        // The compiler repeats the method only in a public class, which needs a file of its own.
        String base = "@TransactionAttribute(TransactionAttributeType.NEVER) class Base { public void run() {} }";
        Path till = source("Till", "package shop; @jakarta.ejb.Stateless public class Till extends Base {}");
        Page.compile(folder, List.of(source("Project", HEADER + CALLERS + base), till));

        assertFails("UsesTill", "servers differ");
        assertPasses("UsesOther");
    }

    @Test
    void checkedExceptionThatTheMethodDoesNotDeclare_isASystemException() throws IOException {
        compile("""
                class Failing { @AroundInvoke Object fail(InvocationContext call) throws Exception { throw new Exception(); } }
                @Stateless @Interceptors(Failing.class) class Till { public void run() {} }
                class Selling extends WithEjbs {
                    @EJB Till till;
                    @Test void run() { Assertions.assertThrows(EJBException.class, till::run); }
                }
                """);

        assertPasses("Selling");
    }

    @Test
    void observerThatJoinsACompletedTransaction_runsOnlyAsOnPayara() throws IOException {
        compile(CALLERS + """
                @Stateless class Till {
                    @Inject Event<String> sales;
                    public void run() { sales.fire("tea"); }
                    public void report(@Observes(during = TransactionPhase.AFTER_SUCCESS) String sale) {}
                }
                @IdempotentTest(settings = "idempotent-junit.jpa=eclipselink") class OnEclipseLink extends UsesTill {}
                """);

        assertFails("UsesTill", "AFTER_SUCCESS", "REQUIRES_NEW");
        assertPasses("OnEclipseLink");
    }

    @ParameterizedTest
    @CsvSource({"REQUIRED, false", "SUPPORTS, false", "REQUIRES_NEW, true"})
    void singleton_observesItsOwnEventAfterTheCommit(String attribute, boolean hasTransaction) throws IOException {
        compile("""
                @Singleton class Till {
                    @Inject Event<java.util.List<Boolean>> sales;
                    @Resource jakarta.transaction.TransactionSynchronizationRegistry registry;
                    public java.util.List<Boolean> run() {
                        var cache = new java.util.ArrayList<Boolean>() {};
                        sales.fire(cache);
                        return cache;
                    }
                    @TransactionAttribute(TransactionAttributeType.%s)
                    public void update(@Observes(during = TransactionPhase.AFTER_SUCCESS) java.util.List<Boolean> cache) {
                        cache.add(registry.getTransactionStatus() == jakarta.transaction.Status.STATUS_ACTIVE);
                    }
                }
                class Selling extends WithEjbs {
                    @Test void run(Till till) { Assertions.assertEquals(java.util.List.of(%s), till.run()); }
                }
                """.formatted(attribute, hasTransaction));

        assertPasses("Selling");
    }

    @Test
    void injectionServiceOfTheProject_staysInPlace_withoutSessionBeans() throws IOException {
        write("target/classes/META-INF/services/org.jboss.weld.bootstrap.api.Service", "shop.Selling$Filler");
        compile("""
                @IdempotentTest class Selling {
                    boolean isFilled;
                    @Test void run() { Assertions.assertTrue(isFilled); }
                    public static class Filler implements org.jboss.weld.injection.spi.InjectionServices {
                        public <T> void aroundInject(org.jboss.weld.injection.spi.InjectionContext<T> injection) {
                            if (injection.getTarget() instanceof Selling test) { test.isFilled = true; }
                            injection.proceed();
                        }
                        public <T> void registerInjectionTarget(
                                jakarta.enterprise.inject.spi.InjectionTarget<T> target, jakarta.enterprise.inject.spi.AnnotatedType<T> type) {}
                        public void cleanup() {}
                    }
                }
                """);

        assertPasses("Selling");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @Singleton | REQUIRES_NEW | assertNotEquals
            @Singleton | REQUIRED     | assertEquals
            @Stateless | REQUIRES_NEW | assertNotEquals
            """)
    void observerOfTheBeansOwnEvent_hasItsTransactionAttribute(String kind, String attribute, String assertion)
            throws IOException {
        compile("""
                %s class Till {
                    @Inject Event<java.util.List<Object>> sales;
                    @Resource jakarta.transaction.TransactionSynchronizationRegistry registry;
                    public java.util.List<Object> run() {
                        var transactions = new java.util.ArrayList<Object>(java.util.List.of(registry.getTransactionKey())) {};
                        sales.fire(transactions);
                        return transactions;
                    }
                    @TransactionAttribute(TransactionAttributeType.%s)
                    public void audit(@Observes java.util.List<Object> transactions) { transactions.add(registry.getTransactionKey()); }
                }
                class Selling extends WithEjbs {
                    @Test void run(Till till) { var both = till.run(); Assertions.%s(both.get(0), both.get(1)); }
                }
                """.formatted(kind, attribute, assertion));

        assertPasses("Selling");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            String       | @Resource(lookup = "currency") String it; | it.length();     | "EUR"
            String       | @Resource void setIt(String it) {}        | ''               | "EUR"
            TimerService | @Resource TimerService it;                | it.getTimers();  | (TimerService) java.lang.reflect.Proxy.newProxyInstance(Till.class.getClassLoader(), new Class<?>[] {TimerService.class}, (self, method, arguments) -> method.getName().equals("equals") ? false : null)
            """)
    void adviceOnAMissingResource_worksAsWritten(String type, String member, String body, String value)
            throws IOException {
        compile(CALLERS + """
                @Stateless class Till { %s public void run() { %s } }
                class Advised extends WithEjbs {
                    @Dependent static class Resources { @Produces %s create() { return %s; } }
                    @Test void run(Till till) { till.run(); }
                }
                """.formatted(member, body, type, value));

        assertFails("UsesTill", "a static nested class with @Dependent", "a @Produces method", type);
        assertPasses("Advised");
    }

    @ParameterizedTest
    @CsvSource({"@Stateless, true", "@jakarta.enterprise.context.ApplicationScoped, false"})
    void environmentEntryWithoutAValue_keepsItsDefault_unlessTheTestProducesOne(String kind, boolean runsEjbs)
            throws IOException {
        write("src/main/webapp/WEB-INF/web.xml", """
                <web-app><env-entry><env-entry-name>CURRENCY</env-entry-name></env-entry></web-app>
                """);
        compile("""
                class Counter { @Resource int limit = 7; }
                %s class Till extends Counter {
                    @Resource(name = "CURRENCY") private String currency = "EUR";
                    @Resource(name = "java:comp/env/open") Boolean isOpen = true;
                    @Resource TimeUnit unit;
                    public String describe() { return currency + limit + isOpen + unit; }
                }
                @IdempotentTest(settings = "idempotent-junit.ejbs=%s") abstract class WithTill { @Inject Till till; }
                class Defaults extends WithTill {
                    @Test void run() { Assertions.assertEquals("EUR7truenull", till.describe()); }
                }
                class Produced extends WithTill {
                    @Dependent static class Entries { @Produces int limit = 9; @Produces String currency = "USD"; }
                    @Test void run() { Assertions.assertEquals("USD9truenull", till.describe()); }
                }
                """.formatted(kind, runsEjbs));

        assertPasses("Defaults");
        assertPasses("Produced");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            target/classes/META-INF/ejb-jar.xml | CURRENCY               | @Resource(name = "CURRENCY") String it = "EUR";
            src/main/webapp/WEB-INF/web.xml     | java:comp/env/CURRENCY | @Resource(name = "CURRENCY") String it = "EUR";
            src/main/webapp/WEB-INF/web.xml     | shop.Till/it           | @Resource String it = "EUR";
            src/main/webapp/WEB-INF/web.xml     | another                | @Resource(name = "java:app/currency") String it = "EUR";
            """)
    void environmentEntryWithAValueOnTheServer_doesNotRunWithItsDefault(String descriptor, String name, String member)
            throws IOException {
        write(descriptor, """
                <descriptor><env-entry>
                  <env-entry-name>%s</env-entry-name><env-entry-value>USD</env-entry-value>
                </env-entry></descriptor>
                """.formatted(name));
        compile(CALLERS + "@Stateless class Till { %s public void run() {} }".formatted(member));

        assertFails("UsesTill", "needs java.lang.String");
    }

    @Test
    void failingStartupBeans_areAllNamed_andRunOnlyOnRequest() throws IOException {
        compile("""
                @Singleton @Startup class Broker { @PostConstruct void start() { throw new SecurityException(); } }
                @Singleton @Startup class Feed { @Resource jakarta.jms.JMSContext it; @PostConstruct void start() { it.start(); } }
                class Starting extends WithEjbs { @Test void run() {} }
                @IdempotentTest(exclude = {Broker.class, Feed.class}) class Excluding extends Starting {}
                @IdempotentTest class WithoutEjbs { @Test void run() {} }
                """);

        assertFails("Starting", "- shop.Broker", "- shop.Feed", "'exclude'");
        assertPasses("Excluding");
        assertPasses("WithoutEjbs");
    }

    @Test
    void beansXmlOfAWar_discoversBeans_andEnablesInterceptors() throws IOException {
        write("src/main/webapp/WEB-INF/beans.xml", """
                <beans bean-discovery-mode="all"><interceptors><class>shop.Doubler</class></interceptors></beans>
                """);
        compile("""
                @InterceptorBinding @Retention(RetentionPolicy.RUNTIME) @interface Doubled {}
                @Interceptor @Doubled class Doubler {
                    @AroundInvoke Object call(InvocationContext call) throws Exception { return 2 * (int) call.proceed(); }
                }
                class Prices { int tea = 3; }
                @Stateless class Till { @Inject Prices prices; @Doubled public int sum() { return prices.tea; } }
                class Sum extends WithEjbs { @Test void run(Till till) { Assertions.assertEquals(6, till.sum()); } }
                """);

        assertPasses("Sum");
    }

    @ParameterizedTest
    @CsvSource({"hibernate, MANIFEST.MF", "eclipselink, beans.xml"})
    void beansAndEntitiesOfOtherModules_areFound(String provider, String descriptor) throws IOException {
        writeUnit("JTA", "<jar-file>lib/model.jar</jar-file>");
        compile("""
                @Entity class User { @Id String key; }
                interface Users { void add(String key); }
                @Stateless class UsersBean implements Users {
                    @PersistenceContext EntityManager entities;
                    @Idempotent(name = "add", key = "#{key}")
                    public void add(String key) { User user = new User(); user.key = key; entities.persist(user); }
                }
                @IdempotentTest(settings = "idempotent-junit.jpa=%s") class Adding extends WithEjbs {
                    @Test void run(Users users, EntityManager entities) {
                        users.add("ann");
                        users.add("ann");
                        Assertions.assertNotNull(entities.find(User.class, "ann"));
                    }
                }
                @IdempotentTest class WithoutEjbs { @Test void run(Users users) {} }
                """.formatted(provider));
        moveToJar("shop/User.class", "model-1.0.jar", "META-INF/MANIFEST.MF");
        moveToJar("shop/UsersBean.class", "service.jar", "META-INF/" + descriptor);

        assertPasses("Adding");
        assertFails("WithoutEjbs", "idempotent-junit.ejbs=true");
    }

    /** The entity gets a mandatory field after {@code persist}, when Hibernate has already tried to insert it. */
    @ParameterizedTest
    @CsvSource({
        "JTA, none, REGULAR",
        "JTA, create-or-extend-tables, PostgreSQL",
        "RESOURCE_LOCAL, drop-and-create, MySQL"
    })
    void unitForEclipseLink_namesTheSetting_andRunsWithIt(String type, String action, String mode) throws IOException {
        write("target/classes/mode.sql", "SET MODE " + mode);
        writeUnit(type, """
                <properties>
                  <property name="jakarta.persistence.schema-generation.database.action" value="%s"/>
                  <property name="jakarta.persistence.jdbc.url" value="jdbc:absent:production"/>
                  <property name="eclipselink.target-database" value="Oracle"/>
                </properties>
                """.formatted(action));
        compile("""
                @Entity class Sale {
                    @Id @GeneratedValue(strategy = GenerationType.IDENTITY) long id;
                    @Column(nullable = false) String article;
                }
                @IdempotentTest(scripts = "mode.sql") class OnHibernate {
                    @PersistenceUnit EntityManagerFactory factory;
                    @Test void run(jakarta.transaction.UserTransaction jta) throws Exception {
                        EntityManager entities = factory.createEntityManager();
                        %1$s.begin();
                        if (jta.getStatus() == jakarta.transaction.Status.STATUS_ACTIVE) entities.joinTransaction();
                        Sale sale = new Sale();
                        entities.persist(sale);
                        sale.article = "tea";
                        %1$s.commit();
                        Assertions.assertEquals(1, sale.id);
                    }
                }
                @IdempotentTest(settings = "idempotent-junit.jpa=eclipselink") class OnEclipseLink extends OnHibernate {}
                """.formatted(type.equals("JTA") ? "jta" : "entities.getTransaction()"));

        assertHints("OnHibernate", "idempotent-junit.jpa=eclipselink");
        assertPasses("OnEclipseLink");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ejbs=true       | NumberFormatException          | Integer.parseInt("tea")
            ejbs=true       | AssertionFailedError           | Assertions.fail(new SecurityException())
            jpa=eclipselink | IllegalArgumentException       | entities.createQuery("from Absent")
            list the class  | UnsatisfiedResolutionException | jakarta.enterprise.inject.spi.CDI.current().select(Prices.class).get()
            """)
    void hint_leavesTheExceptionToOtherExtensions(String hint, String type, String call) throws IOException {
        writeUnit("JTA", "");
        compile("""
                @Stateless class Till { @Inject Prices prices; }
                @jakarta.enterprise.context.Dependent class Prices {}
                class Expecting implements org.junit.jupiter.api.extension.TestExecutionExceptionHandler {
                    public void handleTestExecutionException(org.junit.jupiter.api.extension.ExtensionContext test, Throwable thrown) {
                        Assertions.assertEquals("%s", thrown.getClass().getSimpleName());
                    }
                }
                abstract class Throwing { @PersistenceContext(unitName = "shop") EntityManager entities; @Test void run() { %s; } }
                @org.junit.jupiter.api.extension.ExtendWith(Expecting.class) @IdempotentTest class Expected extends Throwing {}
                @IdempotentTest class Unexpected extends Throwing {}
                """.formatted(type, call));
        moveToJar("shop/Prices.class", "prices.jar");

        assertPasses("Expected");
        assertHints("Unexpected", hint);
    }

    private void assertHints(String test, String hint) throws IOException {
        assertThat(launch("shop." + test).getFailures())
                .extracting(Failure::getException)
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasStackTraceContaining(hint));
    }

    private void assertPasses(String test) throws IOException {
        TestExecutionSummary summary = launch("shop." + test);
        assertThat(summary.getFailures()).extracting(Failure::getException).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isOne();
    }

    private void assertFails(String test, String... parts) throws IOException {
        assertThat(launch("shop." + test).getFailures())
                .extracting(Failure::getException)
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasMessageContainingAll(parts));
    }

    private void compile(String classes) throws IOException {
        Page.compile(folder, List.of(source("Project", HEADER + classes)));
    }

    private void writeUnit(String type, String content) throws IOException {
        write("target/classes/META-INF/persistence.xml", """
                <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                  <persistence-unit name="shop" transaction-type="%s">%s</persistence-unit>
                </persistence>
                """.formatted(type, content));
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(module.resolve(path).getParent());
        Files.writeString(module.resolve(path), text);
    }
}
