// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.net.http.HttpResponse;

import io.idempotent.it.server.Http;

import static org.assertj.core.api.Assertions.assertThat;

/** Two tenants of Hibernate use one key, and each leaves the pool's connections in its schema. */
final class SchemaPerTenant {
    private SchemaPerTenant() {}

    static void play(Http http) {
        String key = ServerSuite.fresh();
        assertThat(http.get("entries/B")).isEqualTo("0");
        HttpResponse<byte[]> ofB = http.call("entries/B/" + key);
        assertThat(http.get("entries/A")).isEqualTo("0");
        ServerSuite.assertSameResponse(ofB, http.call("entries/B/" + key), 200);

        HttpResponse<byte[]> ofA = http.call("entries/A/" + key);
        assertThat(http.get("entries/B")).isEqualTo("1");
        ServerSuite.assertSameResponse(ofA, http.call("entries/A/" + key), 200);

        assertThat(ofA.body()).isNotEqualTo(ofB.body());
        assertThat(http.get("entries/A")).isEqualTo("1");
    }
}
