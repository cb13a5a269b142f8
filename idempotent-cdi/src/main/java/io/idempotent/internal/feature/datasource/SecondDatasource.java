// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.internal.protocol.Attempt;
import io.idempotent.internal.protocol.AttemptListener;
import io.idempotent.internal.protocol.CallState;
import io.idempotent.internal.server.ServerNames;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Warnings;

/**
 * Explains the failure of a call in which a pool rejected one of the application's connections, because the transaction
 * already had a connection of another datasource without XA. If the rejected connection is the library's, the store
 * logs the same message.
 */
public final class SecondDatasource implements AttemptListener {
    private final Attempt attempt;

    public SecondDatasource(Attempt attempt) {
        this.attempt = attempt;
    }

    @Override
    public void finished(Outcome outcome) {
        if (attempt.state().call() instanceof CallState.Threw threw) {
            explain(threw.failure(), attempt.warnings());
        }
    }

    /** Logs the cause and the remedy once for the operation, if the failure has that cause. */
    public static void explain(Throwable failure, Warnings warnings) {
        if (needsXa(failure)) {
            warnings.once(Message.SECOND_DATASOURCE, ServerNames.XA_REMEDY);
        }
    }

    /** The application's exception must reach its caller unchanged, even if its {@code getMessage()} throws. */
    private static boolean needsXa(Throwable failure) {
        try {
            return ServerNames.needsXa(failure);
        } catch (RuntimeException unreadable) {
            return false;
        }
    }
}
