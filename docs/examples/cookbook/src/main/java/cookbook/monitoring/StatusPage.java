// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.monitoring;

import java.util.List;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.spi.Monitoring;

/** Supplies the values of an application's own status page. */
@ApplicationScoped
public class StatusPage {
    @Inject
    IdempotencyRecords records;

    @Inject
    Monitoring monitoring;

    public List<String> runningOperations() {
        return records.running(100).stream().map(IdempotencyRecord::operation).toList();
    }

    public boolean isDatabaseUp() {
        return monitoring.stores().get("database") == Monitoring.State.UP;
    }
}
