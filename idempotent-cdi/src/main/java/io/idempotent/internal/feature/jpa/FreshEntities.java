// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.jpa;

import io.idempotent.internal.protocol.Conclusion;
import io.idempotent.internal.protocol.Gate.Decision;
import io.idempotent.internal.protocol.KeyRequest;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.spi.Acquisition;

/**
 * Evicts JPA's shared cache when a lock or a job has got its key. The previous holder may have run on another node, so
 * the work would otherwise read this node's old copy of an entity, and overwrite that holder's update.
 *
 * @param evictCaches evicts the caches of the application's persistence units, and never throws
 */
public record FreshEntities(Runnable evictCaches, Conclusion next) implements Conclusion {
    @Override
    public Decision conclude(KeyRequest request, Acquisition reply) {
        Definition definition = request.call().definition();
        if (reply instanceof Acquisition.Acquired && (definition.isLock() || definition.hasPeriod())) {
            evictCaches.run();
        }
        return next.conclude(request, reply);
    }
}
