// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.util.List;

/**
 * What the application of the context class loader declares, before CDI has started. Found by the service loader.
 *
 * @deprecated not for applications: this type connects the library's two jars
 */
@Deprecated(since = "1.1.0")
public interface ArchiveContents {
    /**
     * Searches the archive.
     *
     * @return the classes with idempotent methods; none if the application is not a WAR or an EAR
     */
    List<Class<?>> idempotentClasses();

    /**
     * Reads the configuration of a module.
     *
     * @param type a class of that module
     * @return the settings for requests
     */
    HttpSettings settings(Class<?> type);
}
