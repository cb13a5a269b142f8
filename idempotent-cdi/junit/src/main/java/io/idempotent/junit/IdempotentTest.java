// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.idempotent.junit.internal.IdempotentExtension;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs each test with the application's beans on Weld, with a transaction manager and an empty H2 database. That
 * database holds the records, and replaces every injected datasource, that of every persistence unit, and every datasource that an operation names.
 *
 * <p>The beans are the classes of the project and its tests that have a bean defining annotation, and those of jars
 * with a {@code beans.xml}. A bean that is nested in a test class exists only for that class. The test's fields and
 * parameters are injected, and the request and session contexts are active.
 *
 * <p>Bean Validation checks entities and the methods of beans, as on a server, and a {@code Validator} can be injected.
 * The setting {@code idempotent-junit.validation=false} turns that off.
 *
 * <p>JPA runs on Hibernate 7. The setting {@code idempotent-junit.jpa=eclipselink} opens the persistence units with the
 * project's EclipseLink instead, without weaving.
 *
 * <p>With {@code idempotent.redis.address}, the records of volatile operations are in memory. The H2 database also
 * replaces a custom store. If your methods write to that store's real database in the test, keep the store with
 * {@code settings = "idempotent.store=custom"}.
 *
 * <p>JMS, a REST client, a {@code Principal} or an EJB that does not run needs a <em>stand-in</em>: a bean or a
 * producer of its type. Without one, its use fails, or already its injection if the type is no interface. A field for
 * an environment entry, such as {@code @Resource String currency = "EUR"}, keeps its initial value. It needs a stand-in
 * if a descriptor or a {@code lookup} gives the entry a value.
 *
 * <p>The setting {@code idempotent-junit.ejbs=true} also runs the session beans of the project and of its jars:
 *
 * <ul>
 *   <li>Transaction attributes, a {@code UserTransaction}, application and system exceptions, {@code setRollbackOnly}
 *       and interceptors work as on a server. So do {@code @Startup}, {@code @DependsOn}, {@code @Lock},
 *       {@code @Remove} and a {@code @Remote} interface.
 *   <li>For {@code @EJB}, the type and {@code beanName} choose the bean, also in an interceptor or a test. JNDI names
 *       are ignored.
 *   <li>An {@code @Asynchronous} method runs on another thread, and the end of the test waits for it.
 *   <li>A {@code @Schedule}, or a timer that a bean creates at startup, never fires. Message-driven beans do not run.
 *   <li>Suppose that a {@code REQUIRED} method is an {@code AFTER_SUCCESS} observer, or is called by one. With
 *       EclipseLink, the method gets a new transaction, as on Payara. With Hibernate, the test fails, because WildFly
 *       loses that method's writes. {@code REQUIRES_NEW} works on both.
 *   <li>{@code @RolesAllowed} allows every call. The caller is your {@code Principal} bean, or else {@code anonymous}.
 *   <li>The test fails if it reaches {@code isCallerInRole}, a timer that a call creates, JMS or another resource,
 *       unless it has a stand-in for that {@code SessionContext}, {@code TimerService} or resource. A stand-in is a
 *       bean or a producer of that type.
 *   <li>The test fails if it reaches a JNDI lookup, {@code SessionSynchronization} or an extended persistence context.
 *   <li>The test fails if it reaches transactions, interceptors or injections that {@code ejb-jar.xml} declares. It
 *       applies only the descriptor's application exceptions, and only those in {@code META-INF/ejb-jar.xml}.
 * </ul>
 *
 * <p>If this list says that a test fails, it fails even if your code catches the exception. Otherwise it could pass
 * without having run what a server runs.
 *
 * <p>With session beans, {@code WEB-INF/beans.xml} applies, too. To run them in all tests, use a system property. To
 * replace a session bean, nest an {@code @Alternative} subclass in the test. That stand-in has one instance, and the
 * transaction attributes of the bean. If it counts calls, read that count through a method, and not from a field.
 *
 * <p>Under {@code @TestInstance(PER_CLASS)}, the tests of a class share their beans and their database. A subclass or
 * a {@code @Nested} class inherits this annotation, and can add to it with one of its own. The tests never run in
 * parallel.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(IdempotentExtension.class)
@Isolated("CDI.current() and MicroProfile Config know one application at a time")
public @interface IdempotentTest {
    /**
     * Overrides values of MicroProfile Config.
     *
     * @return entries such as {@code "idempotent.lease=5s"}
     */
    String[] settings() default {};

    /**
     * Runs SQL scripts before the beans start. A script may begin with {@code SET MODE PostgreSQL;}.
     *
     * @return paths from the root of the class path, such as {@code "db/schema.sql"}
     */
    String[] scripts() default {};

    /**
     * Adds beans that are not discovered, and enables alternatives.
     *
     * @return their classes
     */
    Class<?>[] include() default {};

    /**
     * Leaves beans out, such as one that connects to a broker at startup.
     *
     * @return their classes
     */
    Class<?>[] exclude() default {};
}
