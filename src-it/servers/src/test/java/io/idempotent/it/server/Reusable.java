// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.IOException;

/** What a {@link KeptServer} needs of a running server, beside deployments. */
sealed interface Reusable permits KeptPayara, KeptWildFly {
    DroppingServer server();

    void addPool(Pool pool) throws IOException;

    void removePool(Pool pool) throws IOException;

    /** Returns whether the server has completed a deployment, whose application may respond before that. */
    boolean hasDeployed(Deployment deployment);
}
