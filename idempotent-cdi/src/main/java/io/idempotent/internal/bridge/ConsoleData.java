// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.bridge;

import java.util.List;
import java.util.Optional;

/** What the operator console reads beyond the public {@code IdempotencyRecords} and {@code Monitoring}. Thread-safe. */
public interface ConsoleData {

    /** Lists the newest calls of all operations whose key has the given part. This may read all records. */
    SearchResult findByKeyPart(String part, int most);

    /** Reads a record by its id. Returns empty if the record has changed since that id was given out. */
    Optional<RecordDetails> readDetails(String id);

    /** Reads the record that an id refers to, even if it has changed since. Returns empty if it has been deleted. */
    Optional<CurrentCall> readCurrent(String id);

    /**
     * Checks a result like {@code happenedWithJson}, but stores nothing.
     *
     * @return the result as a retry would get it, as JSON; empty if the record has changed
     */
    Optional<String> previewResult(String id, String json);

    /** Returns this node's calls of the last hour, oldest first. */
    List<CallCounts> countLastHour();

    /** Counts an operation's last replay as a rejection, because the HTTP jar has withheld the stored response. */
    void recountReplayAsRejected(String operation);
}
