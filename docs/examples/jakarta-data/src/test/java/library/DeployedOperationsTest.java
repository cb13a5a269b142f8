// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package library;

import java.nio.file.Path;

import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.DeployedOperations;
import org.junit.jupiter.api.Test;

@IdempotentTest
class DeployedOperationsTest {
    @Test
    void operationsAreUnchanged() {
        DeployedOperations.assertUnchanged(Path.of("src/test/idempotent-operations.txt"));
    }
}
