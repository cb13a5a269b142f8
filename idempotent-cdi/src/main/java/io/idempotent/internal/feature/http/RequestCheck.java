// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.http;

import java.util.Set;
import java.util.regex.Pattern;

import io.idempotent.AnonymousAccess;
import io.idempotent.KeyType;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.DeploymentContext;
import io.idempotent.internal.declaration.ProblemReport;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;

/** Checks the attributes of a method that concern HTTP requests. */
public record RequestCheck(BeanMethod method, Definition definition, DeploymentContext context, ProblemReport check) {
    /**
     * The HTTP statuses that {@code replayStatuses} must not list. A client retries after these statuses, and its
     * retries could never succeed if the error response were replayed.
     */
    private static final Set<Integer> NEVER_REPLAYED = Set.of(401, 403, 408, 409, 425, 429);

    /** Matches a valid header name, which RFC 9110 calls a token. */
    private static final Pattern HEADER_NAME = Pattern.compile("[\\w!#$%&'*+.^`|~-]+");

    /**
     * Returns whether this resource method takes its key from its arguments and returns a response that is replayed to
     * duplicates. A webhook endpoint is a typical example.
     */
    public static boolean replaysResponseByArguments(BeanMethod method, Definition definition) {
        return !definition.isForRequests()
                && definition.whenSucceeded() == WhenSucceeded.REPLAY
                && method.returnsPlainResponse()
                && method.servesRequests();
    }

    /**
     * Runs the HTTP checks. If the key comes from the request, the method must be a suitable resource method. If the
     * key comes from the arguments, the annotation must not set attributes that apply only to keys from an HTTP
     * request.
     */
    public void run() {
        check.rejectIf(
                method.isLocator(),
                Message.SUB_RESOURCE_LOCATOR,
                "a sub-resource locator runs before a request is known; annotate the methods of what it returns");
        if (definition.takesCallersKey()) {
            checkHttpModule();
            checkRequestMembers();
            rejectReplayStatuses();
        } else if (!definition.isForRequests()) {
            checkWithoutRequest();
        } else {
            checkHttpModule();
            checkRequestPlace();
            checkRequestMembers();
            checkAsyncResponses(definition.isDurable());
        }
    }

    private void checkWithoutRequest() {
        String unused =
                "'keyHeader' and 'anonymous' have no effect on a key from the arguments, which needs no authentication"
                        + " unless includePrincipal = true; remove them, and keep anonymous callers out with"
                        + " @RolesAllowed if you need to. Only anonymous = ALLOW applies to a key that callers"
                        + " share. If the client's key"
                        + " identifies the work, set type = HEADER and remove 'key'"
                        + Problem.HIDES_RECORDS;
        // An unused attribute is harmless, unless it promises to keep anonymous callers out.
        boolean admitsAnonymous = definition.anonymous() == AnonymousAccess.REJECT && !definition.includePrincipal();
        boolean declaresOneCaller = definition.anonymous() == AnonymousAccess.ALLOW && !definition.includePrincipal();
        boolean hasUnused = definition.keyHeader().isPresent()
                || (definition.anonymous() != AnonymousAccess.DEFAULT && !declaresOneCaller);
        check.rejectIf(admitsAnonymous, Message.UNUSED_HTTP_ATTRIBUTE, unused)
                .warnIf(hasUnused && !admitsAnonymous, Message.UNUSED_HTTP_ATTRIBUTE, unused);
        if (replaysResponseByArguments(method, definition)) {
            boolean hasOwnCodec = context.json().isEmpty();
            check.rejectIf(
                    !context.hasHttpModule()
                            && (!hasOwnCodec || !definition.replayStatuses().isEmpty()),
                    Message.RESPONSE_WITHOUT_HTTP_MODULE,
                    "the method returns a Response, but idempotent-jaxrs-filter, which stores it, is not on the class path;"
                            + " add it, or return the entity");
            checkReplayStatuses();
        } else {
            rejectReplayStatuses();
        }
    }

    private void rejectReplayStatuses() {
        check.rejectIf(
                !definition.replayStatuses().isEmpty(),
                Message.REPLAY_STATUSES_WITHOUT_RESPONSE,
                "'replayStatuses' is for a resource method that has a header key or returns a Response; use 'replayOn'");
    }

    public void checkHttpModule() {
        check.rejectIf(
                !context.hasHttpModule(),
                Message.NO_HTTP_MODULE,
                "the key comes from the HTTP request, but idempotent-jaxrs-filter is not on the class path; add it, or"
                        + " use key expressions");
    }

    private void checkRequestPlace() {
        check.rejectIf(
                definition.isOnMethod() && !method.servesRequests() && !method.isLocator(),
                Message.NOT_A_RESOURCE_METHOD,
                "a one-time token needs a JAX-RS resource method; annotate the one that serves the request, or set type = HEADER");
    }

    private void checkRequestMembers() {
        check.rejectIf(
                definition.isForRequests()
                        && !(definition.key().isEmpty() && definition.payload().isEmpty()),
                Message.EXPRESSION_WITH_REQUEST_KEY,
                "the key comes from the HTTP request, which is compared as a whole; remove 'key' and 'payload'"
                        + ". If a value such as a payment's id identifies the work, remove 'type' instead");
        check.rejectIf(
                definition.takesCallersKey() && !definition.key().isEmpty(),
                Message.EXPRESSION_WITH_REQUEST_KEY,
                "the key comes from the HTTP request; remove 'key', or remove 'type'");
        check.rejectIf(
                definition.type() == KeyType.TOKEN && definition.whenSucceeded() == WhenSucceeded.RUN_AGAIN,
                Message.TOKEN_WITH_RUN_AGAIN,
                "a one-time token runs once; RUN_AGAIN would let it run twice, so remove 'whenSucceeded'");
        check.rejectIf(
                definition
                        .keyHeader()
                        .filter(HEADER_NAME.asMatchPredicate().negate())
                        .isPresent(),
                Message.INVALID_KEY_HEADER,
                "'keyHeader' is not the name of a header; give the name alone, such as \"webhook-id\"");
        checkReplayStatuses();
    }

    private void checkReplayStatuses() {
        definition.replayStatuses().stream()
                .filter(status -> status < 400 || status > 499 || NEVER_REPLAYED.contains(status))
                .forEach(status -> check.rejectIf(
                        true,
                        Message.INVALID_REPLAY_STATUS,
                        "'replayStatuses' names " + status + ", which is not a final response and cannot be replayed;"
                                + " remove it. A status must be from 400 to 499, and must not invite a retry, as 429"
                                + " does"));
    }

    private void checkAsyncResponses(boolean isDurable) {
        check.rejectIf(
                isDurable && method.isSuspended(),
                Message.DURABLE_ASYNC_RESPONSE,
                "a durable call ends when its method returns, and an AsyncResponse is resumed later; return a"
                        + " CompletionStage, and set 'recovery'");
        check.rejectIf(
                method.sendsEvents(),
                Message.EVENT_STREAM,
                "an event stream cannot be replayed; return a single response");
        check.rejectIf(
                method.readsByServlet(),
                Message.SERVLET_REQUEST_BODY,
                "the idempotency filter has already read the request body, so HttpServletRequest has none; take it as"
                        + " an argument, such as byte[]");
    }
}
