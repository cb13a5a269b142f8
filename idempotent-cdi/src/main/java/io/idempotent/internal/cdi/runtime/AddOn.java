// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.util.List;
import java.util.Optional;

import io.idempotent.internal.declaration.CdiLookup;
import io.idempotent.internal.feature.datasource.Databases;
import io.idempotent.internal.operator.Instrument;
import io.idempotent.internal.support.background.Background;
import io.idempotent.internal.support.settings.Settings;

/**
 * A bean of an optional artifact that works on the library's database, and starts and stops with the library. It uses
 * internal classes, so it must have the library's version.
 */
public interface AddOn {
    /** Returns whether the application uses the add-on. The library then starts even without an idempotent method. */
    boolean isUsed();

    /** Starts the add-on before the application's migrations have run, or fails the deployment. */
    Running start(Host host);

    /**
     * What the library shares with an add-on.
     *
     * @param application the name of the application, if its runtime gives it one
     * @param databases those of {@code idempotent.datasource}, unless the records are in another store
     */
    record Host(
            Optional<String> application,
            Settings settings,
            Optional<Databases> databases,
            CdiLookup server,
            Background background) {}

    /** An add-on that has started. */
    interface Running extends AutoCloseable {
        List<Instrument> instruments();

        /** Notes that the application's startup code has run. Throws to fail the deployment. */
        void applicationStarted();

        /** Stops the work. This is first called while the application's beans still exist, and may be repeated. */
        @Override
        void close();
    }
}
