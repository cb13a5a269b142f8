// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

/** Recognises the proxies and subclasses of CDI containers, which runtimes may report as the resource class. */
public final class GeneratedClasses {
    private GeneratedClasses() {}

    @Workaround(
            product = "Weld, and ArC of Quarkus",
            versions = "5.1, 6.0, and 3.33",
            test = "ServerSuite#generatedInterface")
    public static boolean isGenerated(Class<?> type) {
        String name = type.getName();
        return type.isSynthetic()
                || name.contains("$$_Weld")
                || name.contains("$HibernateProxy")
                || name.contains("$$Owb")
                || name.endsWith("_ClientProxy")
                || name.endsWith("_Subclass");
    }
}
