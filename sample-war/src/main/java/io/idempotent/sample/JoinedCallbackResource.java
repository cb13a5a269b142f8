// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample;

import java.io.InputStream;
import java.security.GeneralSecurityException;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Typed;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Path;

import org.jspecify.annotations.Nullable;

/**
 * {@link CallbackResource} with a transaction that begins here, one method earlier. The guarded method joins it, and its record
 * commits together with the booking.
 */
@Path("joined/callbacks")
@ApplicationScoped
@Typed(JoinedCallbackResource.class) // or Jersey may take it for its superclass
public class JoinedCallbackResource extends CallbackResource {
    @Override
    @Transactional
    public String receive(String channel, @Nullable String signature, InputStream body)
            throws GeneralSecurityException {
        return super.receive(channel, signature, body);
    }
}
