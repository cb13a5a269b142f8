// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.module;

import java.util.Set;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** A correct application that shares a WAR with {@link WithoutServices}. */
@ApplicationPath("internal")
public class WithServices extends Application {
    @Override
    public Set<Class<?>> getClasses() {
        return Set.of(WithoutServices.Ready.class);
    }
}
