// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.util.Set;

import jakarta.ws.rs.client.ClientRequestContext;
import jakarta.ws.rs.client.ClientRequestFilter;

import io.idempotent.jaxrs.internal.client.CurrentKey;
import io.idempotent.jaxrs.internal.client.MissingKeyCheck;
import io.idempotent.jaxrs.internal.request.KeyHeader;

/**
 * Adds the current {@link OutgoingKey} to every request but GET, HEAD, OPTIONS and TRACE, unless the request already
 * has the header. The filter never generates a key, because a retry would not repeat it. Register it with a client:
 * {@code ClientBuilder.newClient().register(OutgoingKeyFilter.class)} or
 * {@code @RegisterProvider(OutgoingKeyFilter.class)} on a MicroProfile Rest Client.
 *
 * <p>The first POST or PATCH without a key logs a warning. If an asynchronous Rest Client method with {@code @Retry} has sent
 * keys before, a request without one fails instead: it may be a retry that lost its key on another thread.
 */
public class OutgoingKeyFilter implements ClientRequestFilter {
    private static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS", "TRACE");

    private final String header;
    private final MissingKeyCheck check;

    /** Creates a filter that sends the key in the header {@code Idempotency-Key}, as a quoted string. */
    public OutgoingKeyFilter() {
        this(KeyHeader.NAME);
    }

    /**
     * Creates a filter that sends the key without quotes in a header of your choice, for an API that defines its own
     * header. For a MicroProfile Rest Client, extend this class with a constructor that names the header.
     *
     * @param header the header's name, such as {@code PayPal-Request-Id} or {@code x-idempotency-key}
     */
    public OutgoingKeyFilter(String header) {
        this.header = header;
        this.check = new MissingKeyCheck(header);
    }

    @Override
    public void filter(ClientRequestContext request) {
        if (SAFE.contains(request.getMethod()) || request.getHeaders().containsKey(header)) {
            return;
        }
        String key = CurrentKey.take(request).orElse(null);
        if (key == null) {
            check.keyMissing(request);
        } else {
            check.keySent(request);
            request.getHeaders().putSingle(header, header.equalsIgnoreCase(KeyHeader.NAME) ? quote(key) : key);
        }
    }

    /** Quotes and escapes the key as a string of RFC 9651. */
    private static String quote(String key) {
        return '"' + key.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
