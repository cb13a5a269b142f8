// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import io.idempotent.spi.ResultCodec;
import orders.contract.PlaceResponse;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class XmlResultCodecTest {
    private final ResultCodec codec = new XmlResultCodec();

    @Test
    void resultThatWasStoredAsJson_staysReadable() {
        var response = new PlaceResponse();
        response.setNumber(7);
        byte[] stored = ResultCodec.json().write(response, PlaceResponse.class);

        assertThat(codec.read(stored, PlaceResponse.class)).hasFieldOrPropertyWithValue("number", 7L);
    }

    @Test
    void otherType_isStoredAsJson() {
        byte[] stored = codec.write("<7>", String.class);

        assertThat(stored).isEqualTo(ResultCodec.json().write("<7>", String.class));
        assertThat(codec.read(stored, String.class)).isEqualTo("<7>");
    }
}
