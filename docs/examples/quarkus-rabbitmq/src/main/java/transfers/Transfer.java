// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.math.BigDecimal;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;

public record Transfer(String number, BigDecimal amount) {
    private static final Jsonb JSON = JsonbBuilder.create();

    static Transfer parse(String json) {
        return JSON.fromJson(json, Transfer.class);
    }
}
