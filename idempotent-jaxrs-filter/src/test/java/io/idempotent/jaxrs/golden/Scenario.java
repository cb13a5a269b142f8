// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.golden;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;

import static io.idempotent.jaxrs.golden.Request.post;

/** The requests that write a release's records, and those that then read them. */
final class Scenario {
    /** Does not return until {@link #FINISH} is sent. */
    static final Request RUNNING = post("call/running");

    static final Request FINISH = post("call/finish");
    static final Request SEND_HELD_RESPONSES = post("accounts/finish");
    private static final String JSON = "application/json";
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String LINE = "{ \"quantity\": 2, \"article\": \"th\\u00e9\" }";
    private static final String OTHER_LINE = "{ \"quantity\": 3, \"article\": \"th\\u00e9\" }";

    final List<Request> firstRequests = new ArrayList<>();
    final List<Request> laterRequests = new ArrayList<>();

    /** These requests have committed when the records are dumped, but a filter holds their responses back. */
    final List<Request> heldRequests = new ArrayList<>();

    /** The tokens are one for any operation, one for the checkout, and one that stays unused until after the dump. */
    Scenario(Store store, List<String> additions, String anyToken, String checkoutToken, String unusedToken)
            throws IOException {
        parameterKeys();
        headerKeys();
        retried(keyed("orders/checkout", anyToken).withBody(JSON, LINE));
        retried(keyed("orders/checkout", checkoutToken).withBody(JSON, LINE));
        laterRequests.add(keyed("orders/checkout", anyToken).withBody(JSON, OTHER_LINE));
        laterRequests.add(keyed("orders/checkout", unusedToken).withBody(JSON, LINE));
        if (store != Store.REDIS) {
            for (String method : List.of("charge", "commit-and-throw", "claim", "number", "number")) {
                retried(post("ledger/" + method));
            }
            retried(post("ledger/number").withHeader("X-Tenant", "north"));
        }
        if (additions.contains("application-1.1")) {
            filteredResponses(store);
            laterResultsAndPayloads();
        }
        if (additions.contains("application-1.2")) {
            boundResponses();
            filesConstantsAndChildKeys();
            scheduledJobs();
        }
        if (additions.contains("application-1.3")) {
            contentKeys();
            guestsWithAnotherTraceId();
        }
        if (additions.contains("application-1.6")) {
            addDrafts();
        }
        if (additions.contains("application-1.9")) {
            addXmlResponses();
        }
        if (additions.contains("application-1.9.1")) {
            addBodiesInOtherCharsets();
            addLargeBodies();
        }
        if (additions.contains("application-2.0")) {
            addResultsOfCallers();
        }
        if (additions.contains("application-3.0")) {
            addChildKeysOfHeaderKeys();
            if (store != Store.REDIS) {
                addDecisions();
            }
        }
    }

    private void addChildKeysOfHeaderKeys() {
        firstRequests.add(post("cards/outage?on=true"));
        firstRequests.add(keyed("cards/charge?cents=100", "card"));
        firstRequests.add(post("cards/outage?on=false"));
        laterRequests.add(keyed("cards/charge?cents=500", "card"));
        laterRequests.add(keyed("cards/charge?cents=100", "card"));
    }

    private void addDecisions() {
        firstRequests.add(post("cards/ask-again?who=ann"));
        firstRequests.add(post("cards/ask-again?who=bob"));
        laterRequests.add(post("cards/decisions"));
    }

    private void addResultsOfCallers() {
        retried(from("ann", keyed("transfers/service?cents=100", "service")));
        laterRequests.add(from("ann", keyed("transfers/service?cents=500", "service")));
        laterRequests.add(from("bob", keyed("transfers/service?cents=100", "service")));
        for (String method : List.of("bean", "shared", "guests")) {
            Request request = post("transfers/" + method + "?key=first");
            retried(from(method.equals("guests") ? "guest" : "ann", request));
            laterRequests.add(from("bob", request));
        }
    }

    private void addBodiesInOtherCharsets() {
        String json = "{\"sent\": 1, \"article\": \"thé\", \"quantity\": 2}";
        for (String method : List.of("whole", "stamped")) {
            addImport(method, "marked", JSON, "\uFEFF" + json, StandardCharsets.UTF_8);
            addImport(method, "utf-16", JSON + ";charset=UTF-16", json, StandardCharsets.UTF_16);
            addImport(
                    method, "marked-utf-16le", JSON + ";charset=UTF-16LE", "\uFEFF" + json, StandardCharsets.UTF_16LE);
            addImport(method, "undeclared-utf-16", JSON, json, StandardCharsets.UTF_16LE);
            addImport(method, "latin", JSON + ";charset=ISO-8859-1", json, StandardCharsets.ISO_8859_1);
            addImport(method, "undeclared-latin", JSON, json, StandardCharsets.ISO_8859_1);
            addImport(method, "not-ascii", JSON + ";charset=US-ASCII", json, StandardCharsets.UTF_8);
            addImport(method, "unknown", JSON + ";charset=binary", json, StandardCharsets.UTF_8);
            addImport(method, "malformed", JSON, json + ",", StandardCharsets.UTF_8);
        }
        String form = "article=th%E9&quantity=2";
        addImport("whole", "latin-form", FORM + ";charset=ISO-8859-1", form, StandardCharsets.US_ASCII);
        addImport("whole", "ascii-text", "text/plain;charset=US-ASCII", form, StandardCharsets.US_ASCII);
        addImport("whole", "latin-text", "text/plain;charset=ISO-8859-1", form, StandardCharsets.US_ASCII);
        addImport("whole", "unknown-text", "text/plain;charset=binary", form, StandardCharsets.US_ASCII);
    }

    /** The bodies are compressed, so that the records stay small. */
    private void addLargeBodies() throws IOException {
        for (int length : List.of(70_000, 1_100_000)) {
            String note = "x".repeat(length);
            for (String method : List.of("whole", "stamped")) {
                String json = "{\"sent\": 1, \"note\": \"" + note + "\", \"quantity\": 2}";
                addCompressed(keyed("imports/" + method, "json-" + length), JSON, json);
            }
            addCompressed(keyed("imports/whole", "form-" + length), FORM, "quantity=2&note=" + note);
        }
    }

    private void addImport(String method, String key, String type, String text, Charset charset) {
        Request request = keyed("imports/" + method, key);
        retried(request.withBody(type, encode(text, charset)));
        laterRequests.add(request.withBody(type, encode(text.replace('2', '3'), charset)));
    }

    private void addCompressed(Request request, String type, String text) throws IOException {
        Request compressed = request.withHeader("Content-Encoding", "gzip");
        retried(compressed.withBody(type, gzip(text)));
        laterRequests.add(compressed.withBody(type, gzip(text.replace('2', '3'))));
    }

    private static String encode(String text, Charset charset) {
        return new String(text.getBytes(charset), StandardCharsets.ISO_8859_1);
    }

    private void addXmlResponses() {
        retried(from("ann", keyed("receipts/entity", "xml")));
        retried(from("ann", keyed("receipts/response", "xml")));
        retried(from("ann", post("receipts/expression?key=xml")));
    }

    private void addDrafts() {
        for (String user : List.of("ann", "guest")) {
            for (String method : List.of("record", "getters")) {
                Request request = from(user, post("quotes/" + method + "?key=of-" + user));
                retried(request);
                laterRequests.add(request.withHeader("X-User", "bob"));
            }
        }
    }

    private void contentKeys() {
        for (String kind : List.of("record", "bean", "null", "tree", "upload", "programmatic")) {
            retried(post("forms/content/" + kind));
            laterRequests.add(post("forms/content/" + kind + "?amount=50"));
        }
        laterRequests.add(post("forms/content/record").withHeader("X-User", "bob"));
    }

    private void guestsWithAnotherTraceId() {
        for (Request request : List.of(post("forms/guest?key=traced"), keyed("tickets/header", "traced"))) {
            firstRequests.add(from("guest", request).withHeader("X-Trace", "1"));
            laterRequests.add(from("guest", request).withHeader("X-Trace", "2"));
        }
    }

    private void boundResponses() {
        for (String user : List.of("ann", "guest")) {
            for (String method : List.of("entity", "response", "map", "null", "shared")) {
                Request request = from(user, post("tickets/" + method + "?key=of-" + user));
                retried(request);
                laterRequests.add(request.withHeader("X-User", "bob"));
            }
            for (String method : List.of("header", "declared")) {
                Request request = from(user, keyed("tickets/" + method, "ticket"));
                retried(request);
                laterRequests.add(request.withHeader("X-Device", "other"));
            }
        }
    }

    /** Exact replay identifies a guest by all headers, so none may depend on the server's port or on the JDK. */
    private static Request from(String user, Request request) {
        return request.withHeader("X-User", user)
                .withHeader("Host", "localhost")
                .withHeader("User-Agent", "golden");
    }

    private void filesConstantsAndChildKeys() {
        for (String method : List.of("file", "constant", "look-alike")) {
            retried(post("archive/" + method));
        }
        laterRequests.add(post("archive/file?amount=500"));
        firstRequests.add(post("archive/child-fails"));
        laterRequests.add(post("archive/used-child?amount=500"));
        laterRequests.add(post("archive/new-child?amount=500"));
    }

    private void scheduledJobs() {
        for (String job : List.of("calendar", "interval", "counting")) {
            retried(post("jobs/" + job));
        }
        // Only the tick in the record shows that the first of these calls is early, and that the second has a new
        // schedule.
        laterRequests.add(post("jobs/calendar?soon=true"));
        laterRequests.add(post("jobs/calendar?soon=true&hour=5"));
    }

    private void filteredResponses(Store store) {
        for (String method : List.of("entity", "response", "declined", "hidden", "wrapped", "repeatable")) {
            Request request = post("accounts/" + method + "?key=sent");
            attemptedTwice(request);
            laterRequests.add(attempt(request, "3").withHeader("X-User", "bob"));
        }
        Request withoutName = post("accounts/entity?key=anonymous").withHeader("X-User", "");
        attemptedTwice(withoutName);
        laterRequests.add(attempt(withoutName, "3").withHeader("X-Device", "other"));
        attemptedTwice(keyed("accounts/header", "sent"));
        attemptedTwice(keyed("accounts/header-declined", "sent"));
        // Each held request occupies a thread of the server, which may have only four.
        // With Redis alone, a held Response leaves only a lease, which could expire during a test.
        for (String method : store == Store.REDIS ? List.of("entity") : List.of("entity", "repeatable")) {
            Request request = post("accounts/" + method + "?key=unsent");
            heldRequests.add(attempt(request, "held"));
            laterRequests.add(attempt(request, "2"));
        }
    }

    private void laterResultsAndPayloads() {
        for (String method : List.of("tree", "graph", "transient")) {
            retried(post("office/" + method));
            laterRequests.add(post("office/" + method + "?amount=500"));
        }
        laterRequests.add(post("office/other-transient"));
        retried(post("office/clock"));
        retried(post("office/job"));
        firstRequests.add(post("office/child-fails"));
        laterRequests.add(post("office/child?amount=500"));
        laterRequests.add(post("office/child"));
    }

    private void attemptedTwice(Request request) {
        firstRequests.add(attempt(request, "1"));
        laterRequests.add(attempt(request, "2"));
    }

    private static Request attempt(Request request, String name) {
        return request.withHeader("X-Attempt", name);
    }

    private void parameterKeys() {
        for (String method : List.of("pay", "pay-volatile", "programmatic")) {
            retried(post("call/" + method));
            laterRequests.add(post("call/" + method + "?amount=99.91"));
        }
        for (String method : List.of(
                "unnamed",
                "parts",
                "personal",
                "void",
                "null",
                "bean",
                "bytes",
                "stage",
                "decline",
                "reserve",
                "once",
                "child")) {
            retried(post("call/" + method));
        }
        retried(post("call/pay?key=%C5%81%C3%B3d%C5%BA-17"));
        retried(post("call/pay?amount=5").withHeader("X-Tenant", "north"));
        laterRequests.add(post("call/personal").withHeader("X-User", "bob"));
        firstRequests.add(post("call/fail"));
        laterRequests.add(post("call/recover"));
        laterRequests.add(RUNNING);
    }

    private void headerKeys() throws IOException {
        retried(keyed("orders", "json").withBody(JSON, LINE));
        laterRequests.add(keyed("orders", "json").withBody(JSON, OTHER_LINE));
        retried(keyed("orders", "json").withBody(JSON, OTHER_LINE).withHeader("X-Tenant", "north"));
        retried(keyed("orders?till=3&clerk=a%20b", "\"quoted key\"").withBody(JSON + "; charset=UTF-8", LINE));
        retried(keyed("orders/typed", "typed").withBody(JSON, LINE));
        retried(keyed("orders/volatile", "text").withBody("text/plain", "two cups"));
        laterRequests.add(keyed("orders/volatile", "text").withBody("text/plain", "three cups"));
        retried(keyed("orders/form", "form").withBody(FORM, "size=2&article=green+tea"));
        Request file = post("orders/files/a%20b.bin").withMethod("PUT");
        retried(file.withHeader(Request.KEY, "bytes").withBody("application/octet-stream", "\0\377\r\n"));
        retried(file.withHeader(Request.KEY, "gzip")
                .withHeader("Content-Encoding", "gzip")
                .withBody(JSON, gzip(LINE)));
        retried(file.withHeader(Request.KEY, "multipart")
                .withBody(
                        "multipart/form-data; boundary=cut",
                        "--cut\r\nContent-Disposition: form-data; name=\"note\"\r\n\r\ntea\r\n--cut--\r\n"));
        retried(keyed("orders/items/17", "delete").withMethod("DELETE"));
        retried(keyed("orders/unpaid", "status"));
        retried(keyed("orders/declined", "exception"));
    }

    private void retried(Request request) {
        firstRequests.add(request);
        laterRequests.add(request);
    }

    private static Request keyed(String path, String key) {
        return post(path).withHeader(Request.KEY, key);
    }

    private static String gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }
}
