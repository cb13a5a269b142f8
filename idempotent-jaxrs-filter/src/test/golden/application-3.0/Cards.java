// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.util.List;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;

import static shop.Shop.ran;

/** The child key of a record that a header key encrypts, and a note with several decisions. */
@Path("cards")
@Produces("text/plain;charset=UTF-8")
@ApplicationScoped
public class Cards {
    @Inject
    IdempotencyContext context;

    @Inject
    Instance<IdempotencyRecords> records;

    @POST
    @Path("charge")
    @Transactional
    @Idempotent(name = "card-charge")
    public String charge(@QueryParam("cents") int cents) {
        String childKey = ran(context.childKey("charge"));
        if (Outage.isOn) {
            throw new Shop.Declined("not now");
        }
        return childKey;
    }

    @POST
    @Path("outage")
    public String setOutage(@QueryParam("on") boolean isOn) {
        Outage.isOn = isOn;
        return "set";
    }

    /** The reconciler may hold the record for a moment. */
    @POST
    @Path("ask-again")
    public String askAgain(@QueryParam("who") String who) throws InterruptedException {
        while (!records.get().askAgain(records.get().inDoubt(1).getFirst().id(), who, "the bank is looking for it")) {
            Thread.sleep(50);
        }
        return "asked";
    }

    /** Leaves out the reconciler's line, which depends on timing. */
    @POST
    @Path("decisions")
    public String listDecisions() {
        String note = records.get().inDoubt(1).getFirst().note().orElseThrow();
        List<String> decisions = note.lines().filter(line -> line.contains(", says ")).toList();
        return String.join("\n", decisions);
    }

    private static final class Outage {
        static volatile boolean isOn;
    }
}
