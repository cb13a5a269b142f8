// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import java.util.Collections;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

import jakarta.enterprise.context.ApplicationScoped;

import io.smallrye.mutiny.Uni;

/** Stands in for a reactive client of a mail server. */
@ApplicationScoped
public class Mailer {
    private final Queue<String> sent = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean rejectsNext = new AtomicBoolean();

    public Uni<Void> sendReceipt(String orderNo) {
        return Uni.createFrom().voidItem().invoke(() -> deliver(orderNo));
    }

    private void deliver(String orderNo) {
        if (rejectsNext.getAndSet(false)) {
            throw new IllegalStateException("the mail server has rejected the receipt");
        }
        sent.add(orderNo);
    }

    public void rejectNext() {
        rejectsNext.set(true);
    }

    public int receipts(String orderNo) {
        return Collections.frequency(sent, orderNo);
    }
}
