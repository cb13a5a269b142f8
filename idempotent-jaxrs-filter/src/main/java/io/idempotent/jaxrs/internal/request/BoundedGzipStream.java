// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPInputStream;

/**
 * Decompresses gzip, and rejects a body with too many consecutive empty gzip members. {@link GZIPInputStream} recurses
 * once for each empty member, so such a body could overflow the stack.
 */
final class BoundedGzipStream extends GZIPInputStream {
    private static final int MAX_EMPTY_MEMBERS = 100;

    private final AtomicInteger depth = new AtomicInteger();

    BoundedGzipStream(InputStream content) throws IOException {
        super(content);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        try {
            if (depth.getAndIncrement() > MAX_EMPTY_MEMBERS) {
                throw new MalformedBodyException("The body has more than " + MAX_EMPTY_MEMBERS
                        + " empty gzip members in a row. Send one member.");
            }
            return super.read(into, offset, length);
        } finally {
            depth.decrementAndGet();
        }
    }
}
