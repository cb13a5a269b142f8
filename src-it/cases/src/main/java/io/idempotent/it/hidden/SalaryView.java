// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.hidden;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.ext.ContextResolver;

/** Knows whether the current request may see salaries. */
@RequestScoped
public class SalaryView {
    /** Gives the view through an object that looks like a constant. */
    static final ContextResolver<Boolean> IS_RESTRICTED = any -> current().isRestricted();

    /** A filter reaches the entity through this object. */
    static final ContextResolver<Boolean> FINISH = any -> current().finish();

    private final AtomicBoolean isRestricted = new AtomicBoolean();
    private final AtomicReference<Hirings.Employee> employee = new AtomicReference<>(new Hirings.Employee());

    static SalaryView current() {
        return CDI.current().select(SalaryView.class).get();
    }

    static boolean hides() {
        return IS_RESTRICTED.getContext(SalaryView.class);
    }

    void restrict() {
        isRestricted.set(true);
    }

    boolean isRestricted() {
        return isRestricted.get();
    }

    void hideAtTheEnd(Hirings.Employee returned) {
        employee.set(returned);
    }

    boolean finish() {
        employee.get().setSalary("");
        return true;
    }
}
