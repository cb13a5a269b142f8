// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

import io.idempotent.spi.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class BoundResponseTest {
    private static final Bytes STORED = Bytes.of(HexFormat.of()
            .parseHex("03" + "000161" + "02" + "000162" + "000163" + "0000000d" + "020100c9000000000000000000"
                    + "00000000"));

    @Test
    void formatOfEarlierReleases_isRead() {
        StoredResponse sent =
                StoredResponse.withoutBody(201, null, List.of()).finished().typed("c");

        assertThat(BoundResponse.read(STORED))
                .contains(new BoundResponse("a", true, false, Optional.of(sent), Optional.empty()));
    }

    /** A reader that knows only {@link StoredResponse} must not give the response to everyone. */
    @Test
    void boundResponse_isNoPlainResponse() {
        assertThat(StoredResponse.read(STORED)).isEmpty();
    }

    @Test
    void truncatedContent_isNoResponse() {
        for (int length = 0; length < STORED.length(); length++) {
            assertThat(BoundResponse.read(Bytes.of(STORED.toArray(0, length)))).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 60, true", "true, 0, false", "true, , false", "false, 0, true"})
    void javaCaller_getsTheDraft_ifItWasSentOrItsProvidersAreDeclared(
            boolean isRestricted, Byte sent, boolean isReturned) {
        Optional<StoredResponse> draft = Optional.of(response((byte) 60));
        BoundResponse bound = new BoundResponse(
                "a", isRestricted, false, Optional.ofNullable(sent).map(BoundResponseTest::response), draft);

        assertThat(bound.forJavaCaller()).isEqualTo(isReturned ? draft : Optional.empty());
    }

    private static StoredResponse response(byte body) {
        return StoredResponse.withoutBody(200, null, List.of())
                .with(new StoredResponse.Type("text/plain", false), StoredResponse.Entity.TEXT, Bytes.of(new byte[] {
                    body
                }));
    }
}
