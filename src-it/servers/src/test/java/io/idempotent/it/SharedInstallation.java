// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Gives tests the one installation that all of them share; it starts with the first and ends after the last. */
public final class SharedInstallation implements ParameterResolver {
    /** What its classes lock, since other classes run beside them. */
    public static final String NAME = "installation";

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Installation.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getRoot()
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .getOrComputeIfAbsent(Started.class)
                .installation;
    }

    static final class Started implements AutoCloseable {
        private final Installation installation = Installation.start("it");

        @Override
        public void close() {
            installation.close();
        }
    }
}
