// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * A stream to the client that is opened only when it is first used. It may never be needed, because a message body
 * writer can also send the response without a stream.
 */
@Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#sameResponses")
final class LazyStream extends OutputStream {
    private final Supplier<OutputStream> open;
    private volatile @Nullable OutputStream opened;

    LazyStream(Supplier<OutputStream> open) {
        this.open = open;
    }

    boolean isUsed() {
        return opened != null;
    }

    /** Discards all further writes, because the body reaches the client in another way. */
    void mute() {
        opened = OutputStream.nullOutputStream();
    }

    private OutputStream getOrOpenStream() {
        OutputStream known = opened;
        if (known == null) {
            known = open.get();
            opened = known;
        }
        return known;
    }

    @Override
    public void write(int octet) throws IOException {
        getOrOpenStream().write(octet);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        getOrOpenStream().write(bytes, offset, length);
    }

    @Override
    public void flush() throws IOException {
        getOrOpenStream().flush();
    }

    @Override
    public void close() throws IOException {
        getOrOpenStream().close();
    }
}
