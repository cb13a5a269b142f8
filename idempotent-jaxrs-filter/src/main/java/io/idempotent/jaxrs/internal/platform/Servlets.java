// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.util.Optional;

import io.idempotent.jaxrs.internal.config.OptionalClasses;

/**
 * Finds the current servlet request, if there is one. This check is a separate class because {@link ServletBody} cannot
 * be loaded without the Servlet API.
 */
@Workaround(product = "Quarkus, and Helidon", versions = "3.33, and 4.2", test = "ServerSuite#lateForm")
public final class Servlets {
    private static final boolean IS_PRESENT = OptionalClasses.find(
                    "jakarta.servlet.http.HttpServletRequest", Servlets.class)
            .isPresent();

    private Servlets() {}

    public static Optional<ServletBody> currentBody() {
        return IS_PRESENT ? ServletBody.current() : Optional.empty();
    }
}
