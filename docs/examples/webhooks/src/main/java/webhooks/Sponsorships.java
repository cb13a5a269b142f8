// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.io.StringReader;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.outbox.OutboxHandler;
import webhooks.GitHubWebhook.SponsorshipEvent;

/** The work for GitHub's events. It is idempotent, because a node can crash after its commit and before the message is deleted. */
@ApplicationScoped
public class Sponsorships implements OutboxHandler<SponsorshipEvent> {
    @Inject
    SponsorPayments payments;

    @Override
    @Transactional
    @Idempotent(
            name = "github-work",
            key = "#{id}",
            payload = {})
    public void deliver(String id, SponsorshipEvent stored) {
        JsonObject event = Json.createReader(new StringReader(stored.json())).readObject();
        if (event.getString("action").equals("created")) {
            JsonObject sponsorship = event.getJsonObject("sponsorship");
            int cents = sponsorship.getJsonObject("tier").getInt("monthly_price_in_cents");
            payments.book(stored.deliveryId(), sponsorship.getString("node_id"), cents);
        }
    }
}
