// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.operation;

import java.util.StringJoiner;

import io.idempotent.AnonymousAccess;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;

/** Words the rejection of a call whose key has another caller's outcome, with only the remedies that fit its method. */
final class AnotherCallerAdvice {
    private AnotherCallerAdvice() {}

    static String describe(Operation operation) {
        Definition definition = operation.definition();
        boolean servesClients =
                operation.outcomes().mayReachClient() || !definition.type().isFromArguments();
        StringJoiner text = new StringJoiner(" ")
                .add("another caller has used this key, so this call neither runs nor gets that caller's result.")
                .add("If callers share results on purpose, set shared = true.")
                .add("Everyone with the key then gets the result.");
        if (!servesClients && !definition.includePrincipal()) {
            text.add("If a webhook finishes a user's call, let its resource method respond with only a status"
                    + " (docs/reference/replays.md#a-webhook-that-finishes-a-users-call).");
        }
        if (servesClients && !definition.includePrincipal() && definition.anonymous() != AnonymousAccess.ALLOW) {
            text.add("If anonymous users or a webhook retry a request, set anonymous = ALLOW.");
        }
        text.add("If you authenticate users yourself, name them with a PrincipalResolver bean.");
        if (!definition.hasKeysPerCaller()) {
            text.add("If each user chooses own keys, set includePrincipal = true" + Problem.HIDES_RECORDS
                    + ". With a database, " + Problem.suppressing(operation.name(), Message.KEY_CHANGED)
                    + " for that one startup.");
        }
        return text.toString();
    }
}
