// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;

import io.idempotent.outbox.Shop.Placed;
import io.idempotent.spi.ResultCodec;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/** Every later release must read these bytes. */
class FormatTest {
    private final MessageType type = MessageType.of(Placed.class, ResultCodec.json());

    @Test
    void rowsOf300() throws IOException {
        assertStoredAs(Optional.empty(), "\1{\"order\":\"A\"}");
        assertStoredAs(Optional.of("north"), "\2\0\5north{\"order\":\"A\"}");
        assertThat(type.name()).isEqualTo("io.idempotent.outbox.Shop$Placed");
    }

    @Test
    void unknownFormat_isNotRead() {
        assertThatIOException().isThrownBy(() -> StoredMessage.parse(new byte[] {3, '{', '}'}));
        assertThatIOException().isThrownBy(() -> StoredMessage.parse(new byte[0]));
    }

    @Test
    void delay_doublesUpToFiveMinutes() {
        assertThat(IntStream.of(1, 2, 3, 9, 10, 64, Integer.MAX_VALUE).mapToObj(Relay::delayAfter))
                .map(Duration::toSeconds)
                .containsExactly(1L, 2L, 4L, 256L, 300L, 300L, 300L);
    }

    private void assertStoredAs(Optional<String> tenant, String row) throws IOException {
        byte[] data = row.getBytes(StandardCharsets.UTF_8);
        StoredMessage read = StoredMessage.parse(data);

        assertThat(new StoredMessage(tenant, type.write(new Placed("A"))).toData())
                .isEqualTo(data);
        assertThat(read.tenant()).isEqualTo(tenant);
        assertThat(type.read(read.content())).isEqualTo(new Placed("A"));
    }
}
