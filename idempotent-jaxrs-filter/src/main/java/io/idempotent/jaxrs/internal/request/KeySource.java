// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import io.idempotent.jaxrs.internal.replay.Resource;
import io.idempotent.spi.Binding;
import io.idempotent.spi.HttpSettings;

/**
 * The header from which a resource method takes its key.
 *
 * @param needsQuotes whether an unquoted key is rejected; always false for a header that the method names in
 *     {@code keyHeader}, because webhook senders do not quote their ids
 */
public record KeySource(String header, boolean needsQuotes) {
    public static KeySource of(Resource resource, HttpSettings settings) {
        return Binding.keyHeader(resource.method(), resource.type())
                .map(own -> new KeySource(own, false))
                .orElseGet(() -> new KeySource(settings.keyHeader(), settings.quotedKeysOnly()));
    }
}
