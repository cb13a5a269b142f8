// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook;

import java.io.IOException;
import java.util.concurrent.CompletionStage;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.Recovery;

@ApplicationScoped
public class Confirmations {
    @Inject
    Mailer mailer;

    @Inject
    IdempotencyContext context;

    @Transactional(TxType.NOT_SUPPORTED)
    @Idempotent(name = "confirm", key = "#{order}", recovery = Recovery.RETRY)
    public void confirm(String order) throws IOException {
        mailer.send(context.childKey("email"), order);
    }

    @Idempotent(name = "confirm-async", key = "#{order}", recovery = Recovery.RETRY)
    public CompletionStage<Void> confirmAsync(String order) {
        return mailer.sendAsync(context.childKey("email"), order);
    }
}
