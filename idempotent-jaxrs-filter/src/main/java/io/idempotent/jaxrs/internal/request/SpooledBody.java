// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import jakarta.ws.rs.container.ContainerRequestContext;

import io.idempotent.spi.Bytes;

/**
 * Buffers a whole request body so that it can be read several times. A short body is held in memory, and a longer one
 * in a private temporary file. The file is deleted when the body is closed, which happens with the response or at the
 * end of the request scope. If a runtime signals neither, the file's channel closes itself when it is garbage
 * collected.
 */
public final class SpooledBody implements AutoCloseable {
    /** The maximum size in bytes of a body that is held in memory. */
    static final int IN_MEMORY = 64 * 1024;

    private static final int PIECE = 8 * 1024;

    private final byte[] beginning;
    private final Optional<FileChannel> file;
    private final boolean isRebuilt;
    private final AtomicBoolean isGiven = new AtomicBoolean();

    private SpooledBody(byte[] beginning, Optional<FileChannel> file, boolean isRebuilt) {
        this.isRebuilt = isRebuilt;
        this.beginning = beginning;
        this.file = file;
    }

    /** Signals that the client aborted the request before it had sent the whole body. */
    public static final class IncompleteException extends IOException {
        private static final long serialVersionUID = 1L;

        IncompleteException(IOException cause) {
            super("The client aborted the request", cause);
        }
    }

    /**
     * Reads a stream to its end and buffers the content.
     *
     * @param body the stream of the request body
     * @param limit the maximum size of the body in bytes
     * @return the buffered body; empty if it exceeds the limit
     * @throws IncompleteException if the body cannot be read to its end
     * @throws IOException if the temporary file cannot be written
     */
    public static Optional<SpooledBody> read(InputStream body, long limit) throws IOException {
        SpooledBody buffered = readBeginning(body, limit);
        if (buffered.size() > limit) {
            buffered.close();
            return Optional.empty();
        }
        return Optional.of(buffered);
    }

    /** Reads a stream until it ends or exceeds the limit. The bytes that are not buffered stay in the stream. */
    static SpooledBody readBeginning(InputStream body, long limit) throws IOException {
        byte[] beginning = readNext(body, (int) Math.min(IN_MEMORY, limit) + 1);
        boolean staysInMemory = beginning.length <= IN_MEMORY || beginning.length > limit;
        return staysInMemory ? of(beginning) : spoolToDisk(beginning, body, limit);
    }

    private static SpooledBody of(byte[] content) {
        return new SpooledBody(content, Optional.empty(), false);
    }

    private static byte[] readNext(InputStream body, int length) throws IncompleteException {
        try {
            return body.readNBytes(length);
        } catch (IOException brokenOff) {
            throw new IncompleteException(brokenOff);
        }
    }

    private static SpooledBody spoolToDisk(byte[] beginning, InputStream body, long limit) throws IOException {
        FileChannel file = createTemporaryFile();
        try {
            copy(beginning, body, file, limit);
        } catch (IOException | RuntimeException | Error failure) {
            file.close();
            throw failure;
        }
        return new SpooledBody(new byte[0], Optional.of(file), false);
    }

    /** Copies {@code beginning} and the rest of the body to the file. It stops after the piece that exceeds the limit. */
    static void copy(byte[] beginning, InputStream body, WritableByteChannel file, long limit) throws IOException {
        long left = limit;
        for (byte[] piece = beginning; piece.length > 0; piece = readNext(body, PIECE)) {
            ByteBuffer bytes = ByteBuffer.wrap(piece);
            // A channel may write fewer bytes than it is given, for example if the disk is nearly full.
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
            left -= piece.length;
            if (left < 0) {
                return;
            }
        }
    }

    /**
     * Creates a temporary file that only its owner can read. The file is unlinked as soon as the operating system
     * allows, so that a crash does not leave it behind.
     */
    private static FileChannel createTemporaryFile() throws IOException {
        return opened(Files.createTempFile("idempotent-", ".body"));
    }

    /**
     * Opens the file so that it is deleted when its channel closes. If opening fails, for example because no file
     * descriptor is left, the file is deleted at once.
     */
    static FileChannel opened(Path path) throws IOException {
        try {
            return FileChannel.open(
                    path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException | RuntimeException | Error failure) {
            Files.deleteIfExists(path);
            throw failure;
        }
    }

    /**
     * Returns a new stream that reads the body from its beginning. The streams are independent of each other, and
     * closing one leaves the temporary file open.
     */
    public InputStream content() {
        if (file.isPresent()) {
            return new BufferedInputStream(new Content(file.get()), PIECE) {
                @Override
                public void close() {
                    // Do not close the temporary file. A filter may close this stream before the resource method
                    // reads it, and that is harmless for a body in memory too.
                }
            };
        }
        return new ByteArrayInputStream(beginning);
    }

    /**
     * Sets this body as the request's entity stream. Only the first call has an effect, because filters may have
     * wrapped or replaced the stream since then.
     */
    public void giveTo(ContainerRequestContext request) {
        if (isGiven.compareAndSet(false, true)) {
            request.setEntityStream(content());
        }
    }

    /** Reads the temporary file with its own position, so that several streams can share one channel. */
    private static final class Content extends InputStream {
        private final FileChannel file;
        private final AtomicLong position = new AtomicLong();

        Content(FileChannel file) {
            this.file = file;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            int read = length == 0 ? 0 : file.read(ByteBuffer.wrap(into, from, length), position.get());
            position.addAndGet(Math.max(0, read));
            return read;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int available() throws IOException {
            return (int) Math.min(Integer.MAX_VALUE, file.size() - position.get());
        }
    }

    long size() throws IOException {
        return file.isPresent() ? file.get().size() : beginning.length;
    }

    boolean hasAtMost(int bytes) {
        return file.isEmpty() && beginning.length <= bytes;
    }

    /**
     * Returns a new body with the given bytes appended, marked as rebuilt. This body must be one that is held in
     * memory.
     */
    SpooledBody followedBy(byte[] rest) {
        return of(Bytes.joined(beginning, rest).toArray()).rebuilt();
    }

    /**
     * Returns this body, marked as rebuilt from the fields that the servlet container parsed. The bytes of a rebuilt
     * body may differ from those that the client sent.
     */
    SpooledBody rebuilt() {
        return new SpooledBody(beginning, file, true);
    }

    boolean isRebuilt() {
        return isRebuilt;
    }

    @Override
    public void close() {
        if (file.isPresent()) {
            try {
                file.get().close();
            } catch (IOException stillThere) {
                // Closing failed, but the operating system removes the file when the process ends.
            }
        }
    }
}
