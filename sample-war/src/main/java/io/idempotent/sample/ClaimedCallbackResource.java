// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Typed;
import jakarta.ws.rs.Path;

/** {@link CallbackResource} with {@code durability = CLAIMED}. Its records are its own: a channel delivers to one of the two. */
@Path("claimed/callbacks")
@ApplicationScoped
@Typed(ClaimedCallbackResource.class) // or Jersey may take it for its superclass
public class ClaimedCallbackResource extends CallbackResource {
    @Override
    void book(String channel, Notification notification, String documentNo) {
        desk.bookClaimed(channel, notification, documentNo);
    }
}
