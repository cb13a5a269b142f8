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

/** The work for GitHub's events. It is idempotent, because a node can crash after its commit and before the task is deleted. */
@ApplicationScoped
public class Sponsorships {
    @Inject
    SponsorPayments payments;

    @Transactional
    @Idempotent(
            name = "github-work",
            key = "#{deliveryId}",
            payload = {})
    public void process(String deliveryId, String json) {
        JsonObject event = Json.createReader(new StringReader(json)).readObject();
        if (event.containsKey("sponsorship") && event.getString("action").equals("created")) {
            JsonObject sponsorship = event.getJsonObject("sponsorship");
            int cents = sponsorship.getJsonObject("tier").getInt("monthly_price_in_cents");
            String withoutHook = deliveryId.substring(deliveryId.indexOf('/') + 1);
            payments.book(withoutHook, sponsorship.getString("node_id"), cents);
        }
    }
}
