// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package jakarta.batch.operations;

/** Stands in for the interface of Jakarta Batch, which the tests do not have. */
public interface JobOperator {
    /** Starts a job. */
    void start();
}
