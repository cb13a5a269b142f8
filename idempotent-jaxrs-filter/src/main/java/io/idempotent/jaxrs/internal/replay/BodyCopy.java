// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Consumer;

import io.idempotent.spi.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Forwards a response body to the client and retains a copy of it. Copying continues after the client has disconnected,
 * because that client will retry and needs the stored body.
 */
final class BodyCopy extends OutputStream {
    private final ByteArrayOutputStream copy = new ByteArrayOutputStream();
    private final OutputStream client;
    private final int limit;
    private volatile Consumer<Optional<Bytes>> whole = body -> {};
    private volatile @Nullable Thread sender;
    private volatile boolean isTooLarge;
    private volatile boolean isOver;
    private volatile @Nullable IOException gone;

    BodyCopy(OutputStream client, int limit) {
        this.client = client;
        this.limit = limit;
    }

    /** Declares that the calling thread is about to write the body, and names the consumer of the finished copy. */
    void begin(Consumer<Optional<Bytes>> whole) {
        this.whole = whole;
        sender = Thread.currentThread();
    }

    /** A write or a flush on the client's stream. */
    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    @Override
    public void write(int octet) throws IOException {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        isTooLarge = isTooLarge || copy.size() + (long) length > limit;
        if (isTooLarge) {
            copy.reset();
        } else {
            copy.write(bytes, offset, length);
        }
        pass(() -> client.write(bytes, offset, length));
    }

    @Override
    public void flush() throws IOException {
        pass(client::flush);
    }

    private void pass(Step step) throws IOException {
        IOException known = gone;
        if (known == null) {
            try {
                step.run();
            } catch (IOException failure) {
                gone = failure;
                known = failure;
            }
        }
        if (known != null && isTooLarge) {
            throw known;
        }
    }

    boolean isOver() {
        return isOver;
    }

    /**
     * Hands the finished copy of the body to the consumer; only the first call does so. If writing to the client has
     * failed earlier, that failure is then thrown. This runs before the client's stream is closed, so that the client
     * cannot see the end of the response before the copy is handed over.
     */
    void end() throws IOException {
        if (!isOver) {
            isOver = true;
            whole.accept(isTooLarge ? Optional.empty() : Optional.of(Bytes.of(copy.toByteArray())));
        }
        IOException known = gone;
        if (known != null) {
            throw known;
        }
    }

    /**
     * Ends the copy only on the thread that writes the body. A runtime can close the entity stream when its request
     * thread leaves the servlet, while another thread is still sending an asynchronous response.
     */
    @Override
    public void close() throws IOException {
        if (Thread.currentThread().equals(sender)) {
            end();
        }
        client.close();
    }
}
