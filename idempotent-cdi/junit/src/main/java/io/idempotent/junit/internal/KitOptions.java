// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import io.idempotent.internal.support.settings.Configuration;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** The settings that decide which parts of a server a test gets. They are read before the test's beans are chosen. */
record KitOptions(boolean runsEjbs, boolean usesEclipseLink) {
    static final String EJBS = "idempotent-junit.ejbs";
    static final String JPA = "idempotent-junit.jpa";

    static KitOptions read(Declaration test) {
        return new KitOptions(isChosen(test, EJBS, "true", "false"), isChosen(test, JPA, "eclipselink", "hibernate"));
    }

    void requireDependencies() {
        if (runsEjbs) {
            requireClass("jakarta.ejb.Stateless", EJBS, "jakarta.ejb:jakarta.ejb-api");
        }
        if (usesEclipseLink) {
            requireClass(EclipseLinkUnits.PROVIDER, JPA, EclipseLinkUnits.ARTIFACT);
        }
    }

    boolean isDefault() {
        return !runsEjbs && !usesEclipseLink;
    }

    private static boolean isChosen(Declaration test, String setting, String choice, String byDefault) {
        String value = TestSettings.find(test.settings(), setting)
                .or(() -> Configuration.current().value(setting))
                .map(String::strip)
                .filter(found -> !found.isEmpty())
                .orElse(byDefault);
        if (!value.equalsIgnoreCase(choice) && !value.equalsIgnoreCase(byDefault)) {
            throw new ExtensionConfigurationException("Set " + setting + " to " + choice + " or " + byDefault);
        }
        return value.equalsIgnoreCase(choice);
    }

    private static void requireClass(String name, String setting, String artifact) {
        if (!ProjectClasses.exists(name)) {
            throw new ExtensionConfigurationException(
                    "The setting " + setting + " needs the dependency " + artifact + "; add it in test scope");
        }
    }
}
