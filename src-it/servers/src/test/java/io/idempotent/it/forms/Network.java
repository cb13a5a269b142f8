// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import io.idempotent.testing.FaultProxy;
import io.idempotent.testing.Loopback;

/** The network between a browser and the shop. It can delay or lose the responses to orders. */
final class Network implements AutoCloseable {
    /** A page that fetches this path waits until {@link #secondClick} is counted down. */
    static final String BEFORE_SECOND_CLICK = "index.html?second-click";

    private static final String SHOP = "https://shop.example";

    final CountDownLatch secondClick = new CountDownLatch(1);
    final AtomicInteger sentOrders = new AtomicInteger();
    final AtomicInteger respondedOrders = new AtomicInteger();
    volatile CountDownLatch responses = new CountDownLatch(0);
    volatile boolean losesResponses;
    /** While {@link #losesResponses} is set, the responses to this many of the first orders still arrive. */
    volatile int sparedOrders;

    /** The network adds these header lines to each request, because only Chromium lets a test add them. */
    volatile String addedHeaders = "";

    /** The network adds these header lines to each response with status 200, as an application's filter would. */
    volatile String addedResponseHeaders = "";

    /** The start of the last order's request, with its headers. */
    volatile String lastOrder = "";

    volatile boolean exposesHeaders = true;
    /** The shop sees this origin as the one that its CORS filter trusts. */
    volatile String trustedOrigin = SHOP;

    final FaultProxy proxy;

    Network(int serverPort) {
        proxy = FaultProxy.before(serverPort, Connection::new);
    }

    URI address(String path) {
        return URI.create("http://" + Loopback.HOST + ":" + proxy.port() + "/shop/" + path);
    }

    @Override
    public void close() {
        proxy.close();
    }

    private static byte[] replace(byte[] bytes, String old, String replacement) {
        return new String(bytes, StandardCharsets.ISO_8859_1)
                .replace(old, replacement)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private final class Connection implements FaultProxy.Link {
        private volatile boolean awaitsResponseToOrder;

        @Override
        public byte[] request(InputStream client) throws IOException, InterruptedException {
            byte[] bytes = FaultProxy.chunk(client);
            String line = new String(bytes, StandardCharsets.ISO_8859_1).split("\r", 2)[0];
            if (line.contains(BEFORE_SECOND_CLICK)) {
                secondClick.await();
            } else if (line.startsWith("POST ") && !line.contains("/token")) {
                awaitsResponseToOrder = true;
                lastOrder = new String(bytes, StandardCharsets.ISO_8859_1);
                sentOrders.incrementAndGet();
            }
            byte[] extended = replace(bytes, " HTTP/1.1\r\n", " HTTP/1.1\r\n" + addedHeaders);
            return replace(extended, "Origin: " + trustedOrigin, "Origin: " + SHOP);
        }

        @Override
        public byte[] reply(InputStream server) throws IOException, InterruptedException {
            byte[] bytes = FaultProxy.chunk(server);
            if (awaitsResponseToOrder) {
                awaitsResponseToOrder = false;
                int number = respondedOrders.incrementAndGet();
                responses.await();
                if (losesResponses && number > sparedOrders) {
                    throw new FaultProxy.Reset();
                }
            }
            byte[] extended = replace(bytes, " 200 OK\r\n", " 200 OK\r\n" + addedResponseHeaders);
            byte[] allowed = replace(extended, "Origin: " + SHOP, "Origin: " + trustedOrigin);
            return exposesHeaders ? allowed : replace(allowed, "Access-Control-Expose-Headers", "X-Removed");
        }
    }
}
