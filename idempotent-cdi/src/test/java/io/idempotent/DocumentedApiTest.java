// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.io.IOException;
import java.nio.file.Path;

import io.idempotent.testing.Doclint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** What an application can call is documented: every type, member, parameter, result and exception. */
@Tag("slow")
class DocumentedApiTest {
    @Test
    void everythingPublic_isDocumented(@TempDir Path output) throws IOException {
        assertThat(Doclint.complaints(
                        output,
                        "src/main/java/io/idempotent",
                        "src/main/java/io/idempotent/spi",
                        "src/testkit/java/io/idempotent/testkit"))
                .isEmpty();
    }
}
