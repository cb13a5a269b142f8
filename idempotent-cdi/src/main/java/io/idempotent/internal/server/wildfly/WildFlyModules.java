// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.wildfly;

import java.util.Optional;

import io.idempotent.internal.server.Product;

/**
 * Finds the class loader of a WAR through WildFly's module system. The library needs that loader when WildFly builds
 * the WAR's OpenAPI document. At that time CDI has not started, and the thread does not have the WAR's class loader. If
 * the library is among the EAR's shared jars, it can reach that loader only through the module system.
 *
 * <p>Products: WildFly 39. Tests: {@code WildFlyIT.libraryOfAllModules}.
 */
public final class WildFlyModules {
    private WildFlyModules() {}

    /**
     * Returns the class loader of a module in the EAR that contains the library. The result is empty on other servers,
     * and if there is no such module.
     *
     * @param path the path of the module within the EAR
     */
    public static Optional<ClassLoader> loaderOf(String path) {
        try {
            Object own = Product.call(WildFlyModules.class.getClassLoader(), "getModule");
            String ear = Product.call(own, "getName").toString().replaceFirst("\\.ear\\..*", ".ear");
            Object modules = Product.call(own, "getModuleLoader");
            Object module = modules.getClass()
                    .getMethod("loadModule", String.class)
                    .invoke(modules, ear + '.' + path.replace('/', '.'));
            return Optional.of((ClassLoader) Product.call(module, "getClassLoader"));
        } catch (ReflectiveOperationException absent) {
            return Optional.empty();
        }
    }
}
