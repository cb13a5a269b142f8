// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import cookbook.calls.Tickets.Ticket;

/** Marks each print of a ticket but the first as a copy. */
@ApplicationScoped
public class TicketPrinter {
    @Inject
    Tickets tickets;

    public String print(String booking) {
        UUID callId = UUID.randomUUID();
        Ticket ticket = tickets.issue(booking, callId);
        boolean isReplay = !ticket.issuedByCall().equals(callId);
        return (isReplay ? "Copy of ticket " : "Ticket ") + ticket.number();
    }
}
