// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.demo;

import java.net.http.HttpResponse;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The response that the shop has got for a charge.
 *
 * @param status the HTTP status, or 0 if there was no response
 * @param isReplay whether the library has sent a stored result
 */
record Answer(int status, String body, boolean isReplay) {
    static final Answer NONE = new Answer(0, "", false);

    private static final Pattern TITLE = Pattern.compile("\"title\":\"([^\"]*)\"");

    /** What has become of a charge whose first response was lost. */
    enum Fate {
        /** No decision is needed, or none is possible yet. */
        OPEN,
        /** The charge waits for an operator. */
        IN_DOUBT,
        /** An operator has confirmed the charge without a result. */
        STANDS,
        /** An operator has confirmed the charge with a result. */
        REPLAYED,
        /** An operator has decided that the charge did not happen, and the retry has charged again. */
        RELEASED,
        /** An operator has let the finished call run again, and the retry has charged again. */
        RUN_AGAIN
    }

    static Answer of(HttpResponse<String> response) {
        return new Answer(
                response.statusCode(),
                response.body(),
                response.headers().firstValue("Idempotent-Replayed").isPresent());
    }

    /** Returns whether the shop knows that its customer has paid, and so stops asking. */
    boolean isFinal() {
        return isSuccess() || isProblem("answer-gone");
    }

    String text() {
        Matcher title = TITLE.matcher(body);
        return status == 0 ? "nothing" : status + (title.find() ? " " + title.group(1) : "");
    }

    /**
     * Returns the fate of the charge.
     *
     * @param charges how often the bank has charged the card
     * @param note the note of the charge's record, whose first line is the operator's latest decision
     */
    Fate fate(int charges, String note) {
        if (isProblem("in-doubt")) {
            return Fate.IN_DOUBT;
        }
        if (isProblem("answer-gone")) {
            return Fate.STANDS;
        }
        if (isSuccess() && isReplay) {
            return Fate.REPLAYED;
        }
        if (charges <= 1) {
            return Fate.OPEN;
        }
        return note.startsWith("earlier: to run again") ? Fate.RUN_AGAIN : Fate.RELEASED;
    }

    private boolean isSuccess() {
        return status / 100 == 2;
    }

    private boolean isProblem(String type) {
        return !isSuccess() && body.contains(type + '"');
    }
}
