// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.Optional;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.CDI;

import io.idempotent.Idempotent;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.bridge.Bridge;
import io.idempotent.internal.support.settings.Binding;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.jaxrs.ReplayAuthorizer;
import io.idempotent.jaxrs.internal.log.Warnings;

/**
 * Warns of a resource method whose application seems to expect that users share its responses, although the method lacks
 * {@code shared = true}. Neither an authorizer nor a suppressed check shares a response.
 */
public final class SharingCheck {
    /** The number of the warning by which releases before 2.0 reported that users share a response. */
    private static final int SHARED_RESPONSE = 300;

    private SharingCheck() {}

    public static void warnIfSharedIsMissing(Resource resource, Bridge bridge) {
        Idempotent annotation =
                Binding.find(resource.method(), resource.type()).orElseThrow().annotation();
        boolean rejectsOthers = resource.returnsSomething()
                && annotation.whenSucceeded() == WhenSucceeded.REPLAY
                && !annotation.includePrincipal()
                && !annotation.shared();
        if (rejectsOthers) {
            bridge.whenConfigured(() -> findSign(resource).ifPresent(sign -> warn(resource, sign, bridge)));
        }
    }

    private static Optional<String> findSign(Resource resource) {
        if (Warnings.isSuppressed(
                String.valueOf(SHARED_RESPONSE),
                resource.method().getDeclaringClass().getName())) {
            return Optional.of("the suppression of " + SHARED_RESPONSE);
        }
        boolean hasAuthorizer = !CDI.current()
                .select(ReplayAuthorizer.class, Any.Literal.INSTANCE)
                .isUnsatisfied();
        return hasAuthorizer ? Optional.of("your ReplayAuthorizer") : Optional.empty();
    }

    private static void warn(Resource resource, String sign, Bridge bridge) {
        bridge.warn(
                Message.SHARED_MISSING,
                resource.method(),
                "another caller with the same key gets 403, because " + sign + " does not share a response. If callers"
                        + " share it on purpose, set shared = true. Otherwise suppress this check");
    }
}
