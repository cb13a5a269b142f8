// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ProcessesTest {
    @TempDir
    Path folder;

    @Test
    void mongod_isFoundByTheVariableOrOnThePath() throws IOException {
        Path mongod = Files.createFile(folder.resolve("mongod"));
        assertThat(mongod.toFile().setExecutable(true)).isTrue();

        assertThat(Processes.mongod(Map.of("MONGOD", mongod.toString()))).isEqualTo(mongod);
        assertThat(Processes.mongod(Map.of("PATH", folder.toString()))).isEqualTo(mongod);
        assertThatThrownBy(() -> Processes.mongos(Map.of("PATH", folder.toString())))
                .hasMessageContaining("mongos is not a program");
    }

    @ParameterizedTest
    @ValueSource(strings = {"MONGOD", "PATH"})
    void missingMongod_failsWithTheRemedy(String variable) {
        assertThatThrownBy(() -> Processes.mongod(Map.of(variable, folder.toString())))
                .hasMessageContaining("export MONGOD=");
    }
}
