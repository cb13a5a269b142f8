// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

import io.idempotent.testing.FaultProxy;

/** Cuts all connections to an {@link H2Server}, from a chosen statement on. */
public final class DatabaseOutage implements AutoCloseable {
    private final FaultProxy proxy;
    private final String url;
    private volatile Optional<String> trigger = Optional.empty();
    private volatile boolean isDown;

    public DatabaseOutage(H2Server database) {
        proxy = FaultProxy.before(database.url(), Link::new);
        url = proxy.url(database.url());
    }

    public String url() {
        return url;
    }

    /** The outage begins when a client sends this text. H2's protocol has two bytes for each character. */
    public void beginAt(String sql) {
        trigger = Optional.of(new String(sql.getBytes(StandardCharsets.UTF_16BE), StandardCharsets.ISO_8859_1));
    }

    public void end() {
        trigger = Optional.empty();
        isDown = false;
    }

    private final class Link implements FaultProxy.Link {
        @Override
        public byte[] request(InputStream client) throws IOException {
            byte[] request = FaultProxy.chunk(client);
            if (trigger.filter(new String(request, StandardCharsets.ISO_8859_1)::contains)
                    .isPresent()) {
                isDown = true;
            }
            if (isDown) {
                throw new FaultProxy.Reset();
            }
            return request;
        }
    }

    @Override
    public void close() {
        proxy.close();
    }
}
