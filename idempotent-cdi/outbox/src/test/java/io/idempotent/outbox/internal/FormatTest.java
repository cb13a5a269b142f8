// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;

import io.idempotent.outbox.Shop.Placed;
import io.idempotent.spi.ResultCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    /** Installations have these tables. A changed script needs a migration, and a test of it on the table of 3.0.0. */
    @ParameterizedTest
    @CsvSource({
        "derby, 1ce0807199761593388577d2f9cdd99fdce084ac79d661ff9ae3b6aa9a49e3bd",
        "h2, 1abf3897929761b80514567dbaec2286ffda5153e8778366b68c246ac31c26ff",
        "mariadb, f8ff46e7ea9993b298df1d836484502b048f361ef1cebeb2b445098ec13314a6",
        "postgresql, 5ee4cff9402eab1cd573b0dcef961ee245bdc089f41d21e0f23eb0fbcfc15e11"
    })
    void tablesOf300(String database, String sha256) throws IOException, NoSuchAlgorithmException {
        String script = Files.readString(Path.of("src/main/resources/io/idempotent/outbox/sql", database + ".sql"));
        byte[] withoutComments = script.replaceAll("(?m)^--.*\n", "").getBytes(StandardCharsets.UTF_8);

        assertThat(MessageDigest.getInstance("SHA-256").digest(withoutComments))
                .asHexString()
                .isEqualToIgnoringCase(sha256);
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
