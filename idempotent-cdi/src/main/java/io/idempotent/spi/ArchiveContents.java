// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.util.List;

/**
 * Gives the HTTP module the idempotent classes and the settings of an application before CDI has started. The context
 * class loader identifies the application. The implementation is loaded with {@code ServiceLoader}.
 *
 * @deprecated not for applications: this type connects the library's two jars
 * @hidden
 */
@Deprecated(since = "1.1.0")
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the tag @hidden.
public interface ArchiveContents {
    /**
     * Searches the application's archive for classes with idempotent methods.
     *
     * @return the classes with idempotent methods; none if the application is not a WAR or an EAR
     */
    List<Class<?>> idempotentClasses();

    /**
     * Reads the HTTP settings of the application module that contains a class.
     *
     * @param type a class of that module
     * @return the settings for requests
     */
    HttpSettings settings(Class<?> type);
}
