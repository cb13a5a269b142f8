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
 * <p>Bean Validation checks entities and the methods of beans, as on a server. The setting
 * {@code idempotent-junit.validation=false} turns that off.
 *
 * <p>The setting {@code idempotent-junit.ejbs=true} also runs the session beans of the project and of its jars, with
 * their transactions. The setting {@code idempotent-junit.jpa=eclipselink} opens the persistence units with the
 * project's EclipseLink instead of Hibernate.
 *
 * <p>Under {@code @TestInstance(PER_CLASS)}, the tests of a class share their beans and their database. A subclass or
 * a {@code @Nested} class inherits this annotation, and can add to it with one of its own.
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
     * Runs SQL scripts before the beans start.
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
