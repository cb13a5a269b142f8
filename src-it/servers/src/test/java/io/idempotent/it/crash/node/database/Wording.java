// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.crash.node.database;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The statements that tell where a transaction is, known by how they begin, without the schema of their tables. */
enum Wording {
    RESERVE_GROUP("INSERT INTO IDEMPOTENCY_RESERVATION \\(.* AS SHORT_WAIT"),
    RESERVE("INSERT INTO IDEMPOTENCY_RESERVATION \\("),
    TAKE_OVER("UPDATE IDEMPOTENCY_RESERVATION SET OWNER"),
    /** A released node sends the upsert, and this one the UPDATE. */
    COMMIT_POINT("INSERT INTO IDEMPOTENCY_RESERVATION AS R .*SET STATE = "
            + "|UPDATE IDEMPOTENCY_RESERVATION .*'TRANSACTION_ISOLATION'"),
    BOOK("INSERT INTO LEDGER"),
    RENEWAL("WITH LIVE AS MATERIALIZED \\( SELECT W.ID, W.OWNER, W.LEASE");

    private final Pattern beginning;

    Wording(String beginning) {
        this.beginning = Pattern.compile(beginning);
    }

    static Optional<Wording> of(String sql) {
        String text = sql.strip()
                .replaceAll("\\s+", " ")
                .replaceAll("\"\\w+\"\\.(?=idempotency_)", "")
                .toUpperCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(wording -> wording.beginning.matcher(text).lookingAt())
                .findFirst();
    }
}
