// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.golden;

import java.util.List;

import jakarta.json.JsonObject;

import static io.idempotent.jaxrs.golden.GoldenFiles.JSON;

/**
 * Knows the recorded requests that another caller has sent with the first caller's key. Such a request now gets 403 if
 * its record names the first caller, as the records of the later releases do.
 */
final class OtherCallers {
    private static final JsonObject NOT_ALLOWED =
            JSON.createObjectBuilder().add("runs", 0).add("status", 403).build();

    private static final String KEYS_OF_OTHERS = "(accounts|tickets|quotes)/\\w+\\?key=(sent|of-ann|of-guest)";

    private OtherCallers() {}

    /**
     * Returns the responses that a request may get.
     *
     * @param recorded the response of the release that has written the record
     * @param namesEveryCaller whether that release is known to have named the caller in each of these records
     */
    static List<String> allow(Request request, JsonObject recorded, boolean namesEveryCaller) {
        boolean isAnotherUser = request.path().matches(KEYS_OF_OTHERS)
                && "bob".equals(request.headers().get("X-User"));
        boolean isAnotherGuest = request.path().endsWith("?key=anonymous") && recorded.getInt("status") == 409;
        boolean isOnlyStatus = recorded.getInt("status") == 204;
        if (isOnlyStatus || (!isAnotherUser && !isAnotherGuest)) {
            return List.of(recorded.toString());
        }
        return namesEveryCaller
                ? List.of(NOT_ALLOWED.toString())
                : List.of(NOT_ALLOWED.toString(), recorded.toString());
    }
}
