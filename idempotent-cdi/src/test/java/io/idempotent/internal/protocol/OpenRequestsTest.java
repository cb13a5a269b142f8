// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.List;
import java.util.function.Supplier;

import io.idempotent.internal.bridge.RunningRequests.Request;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class OpenRequestsTest {
    private final OpenRequests requests = new OpenRequests();

    @Test
    void request_countsFromItsFirstCallToItsEnd() {
        Request request = requests.begin();
        request.enterMethod();
        assertThat(requests.names()).isEmpty();

        requests.markCurrent("book");
        request.leaveMethod();
        assertThat(requests.names()).containsExactly("book");

        request.end();
        assertThat(requests.names()).isEmpty();
    }

    @Test
    void callAfterTheMethod_belongsToNoRequest() {
        Request suspended = requests.begin();
        suspended.enterMethod();
        suspended.leaveMethod();
        requests.markCurrent("job");

        assertThat(requests.names()).isEmpty();
    }

    @Test
    void callAfterTheResponse_doesNotReopenItsRequest() {
        Request resumed = requests.begin();
        resumed.enterMethod();
        resumed.end();
        requests.markCurrent("audit");
        resumed.leaveMethod();

        assertThat(requests.names()).isEmpty();
    }

    @Test
    void shutdown_waitsForRequestsThatBeganBeforeIt_whenTheyCallLater() {
        Request earlier = requests.begin();
        Supplier<List<String>> awaited = requests.begunSoFar();
        long shutdown = System.nanoTime();
        while (System.nanoTime() == shutdown) {
            Thread.onSpinWait();
        }
        requests.begin().markIdempotent("later");
        earlier.markIdempotent("earlier");

        assertThat(awaited.get()).containsExactly("earlier");
    }
}
