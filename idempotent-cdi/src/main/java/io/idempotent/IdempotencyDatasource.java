// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Stores the records of an {@link Idempotent} method in another datasource than {@code idempotent.datasource}. Name the
 * datasource that the method writes to. The method's writes and its record then commit together, without XA.
 *
 * <pre>{@code
 * @Transactional
 * @Idempotent(name = "lend", key = "#{loan.id}", payload = "#{loan}")
 * @IdempotencyDatasource("java:app/jdbc/loans")
 * public void lend(Loan loan) { ... }
 * }</pre>
 *
 * <p>On a class or interface, the annotation applies to all idempotent methods of the beans of that type, except the
 * {@link Durability#VOLATILE} ones. An annotation on the method, or on a method that it overrides, takes precedence. In
 * each place the annotation may be declared directly, or through a stereotype.
 *
 * <p>Records stay in their database. If an operation moves to another one, retries of its earlier calls run again.
 *
 * <p>A bean's class takes precedence over its superclasses, and those over its interfaces. In each place, a setting
 * such as {@code com.example.Loans/lend/Idempotent/datasource=loans} overrides the annotation.
 *
 * @see OperationBuilder#datasource(String)
 * @since 1.2.0
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface IdempotencyDatasource {
    /**
     * Names the datasource, as {@code idempotent.datasource} does. An unknown name fails deployment.
     *
     * @return a JNDI name, the {@code @Named} value of a {@code DataSource} bean, or {@code default} for the default
     *     bean
     */
    String value();
}
