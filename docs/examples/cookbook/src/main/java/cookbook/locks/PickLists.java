// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.locks;

import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.WhenInProgress;

@ApplicationScoped
public class PickLists {
    @Inject
    Warehouse warehouse;

    @Transactional
    @Idempotent(name = "create-pick-list", key = "#{order}", whenInProgress = WhenInProgress.WAIT, waitLimit = "5s")
    public String create(String order) {
        warehouse.send("pick " + order);
        return UUID.randomUUID().toString();
    }
}
