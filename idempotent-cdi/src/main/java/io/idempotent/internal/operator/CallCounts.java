// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import io.idempotent.spi.Monitoring;

/**
 * Divides the calls of one operation and minute by what their callers got. Each call is in exactly one of the counts.
 *
 * @param ran the calls whose method ran to a result
 * @param replayed the duplicates that got the first call's result, or were skipped without an error
 * @param rejected the calls that did not run, and got an error
 * @param failed the calls whose method ran and failed, or may have failed
 */
public record CallCounts(Monitoring.Minute minute, int ran, int replayed, int rejected, int failed) {
    /** Divides a minute whose outcomes are unknown. Its rejected calls stay among the duplicates and failures. */
    public static CallCounts of(Monitoring.Minute minute) {
        int ran = Math.max(0, minute.calls() - minute.duplicates() - minute.failures());
        return new CallCounts(minute, ran, minute.duplicates(), 0, minute.failures());
    }
}
