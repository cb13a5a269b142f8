// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.hidden;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends a request and its duplicates in every combination, and compares what they get with the rules of a replay. */
public final class HiddenFieldCases {
    /** The classes that the application must list in {@code idempotent.http.repeatable-providers}. */
    public static final String REPEATABLE_PROVIDERS =
            Hirings.OfficePayslip.class.getName() + "," + Hiders.OfficeOnly.class.getName() + ","
                    + Disturbances.DisturbingFilter.class.getName() + "," + Hiders.CommitPause.class.getName() + ","
                    + XmlPayslips.AdaptedForOffice.class.getName() + "," + XmlPayslips.OfficeMasking.class.getName();

    /** The application must set this to {@code CLAIMED}. The annotation would fail the tests that have no database. */
    public static final String CLAIM_SETTING = Hirings.HiringsByClaim.class.getName() + "/Idempotent/durability";

    private static final String GONE = "answer-gone";
    private static final String NOT_ALLOWED = "not-allowed";
    private static final String ONLY_STATUS = "204 [] ";
    private static final String IN_PROGRESS = "in-progress";

    private final Client client;
    private final boolean allowsGuests;

    /** Sends POST requests without a body. */
    public interface Client {
        CompletableFuture<HttpResponse<byte[]>> post(String path, Map<String, String> headers);

        /** Returns the headers that authenticate a user, or those of an anonymous request if the name is empty. */
        Map<String, String> login(String user);
    }

    /** Says who hides the salary, and names the method that it belongs to. */
    public enum Hider {
        NOBODY("provided"),
        FILTER("provided"),
        ENVELOPE("provided"),
        BEAN("provided"),
        FILTER_STREAM("provided"),
        INTERCEPTOR("provided"),
        INTERCEPTOR_STREAM("provided"),
        /** A filter adds a header about the salary unless the view is restricted. The body always has the salary. */
        HEADER("provided"),
        /** That filter adds its header to the response of a method that returns nothing, or only a status. */
        HEADER_WITHOUT_BODY("empty"),
        /** That filter adds its header to a response that passes no writer interceptor. */
        HEADER_WITHOUT_INTERCEPTOR("opaque"),
        DECLARED_GETTER("office"),
        OPAQUE_FILTER("opaque"),
        DECLARED_FILTER("declared"),
        WRITER("written"),
        GETTER("payslip"),
        MAPPER("thrown"),
        XML_ADAPTER("xml"),
        /** This adapter reads the view through an interface. */
        UNSEEN_XML_ADAPTER("xml"),
        DECLARED_XML_ADAPTER("xml"),
        XML_ADAPTER_OF_PACKAGE("xml"),
        XML_ADAPTER_IN_LIST("xml"),
        XML_ADAPTER_IN_ELEMENT("xml"),
        XML_CALLBACK("xml"),
        XML_GETTER("xml");

        private final String method;

        Hider(String method) {
            this.method = method;
        }

        boolean isDeclared() {
            return this == DECLARED_FILTER || this == DECLARED_GETTER || this == DECLARED_XML_ADAPTER;
        }

        boolean writesXml() {
            return method.equals("xml");
        }

        boolean needsResponse() {
            return this == XML_ADAPTER_IN_LIST || this == XML_ADAPTER_IN_ELEMENT;
        }

        boolean addsHeader() {
            return this == HEADER || this == HEADER_WITHOUT_BODY || this == HEADER_WITHOUT_INTERCEPTOR;
        }

        /** Returns whether a filter, an interceptor, a writer or a mapper without a declaration gets the response. */
        boolean passesUndeclaredProvider() {
            return !isDeclared() && !isOfEntity();
        }

        /** Returns whether the entity's own getter, adapter or callback hides the salary. */
        boolean isOfEntity() {
            return this == GETTER || this == DECLARED_GETTER || writesXml();
        }
    }

    /** Says why the salary is hidden: because the method has asked for that, or because the caller is outside the office. */
    enum Reason {
        METHOD,
        CALLER
    }

    enum Key {
        HEADER,
        ARGUMENT,
        CLAIM,
        SHARED,
        PAUSED_HEADER;

        boolean isHeader() {
            return this == HEADER || this == PAUSED_HEADER;
        }
    }

    /** Says when the duplicate arrives. */
    public enum Moment {
        AFTER_RESPONSE,
        DURING_FILTERS,
        AFTER_FILTER_THREW,
        /** The method has committed, and no provider has run yet. A crash would leave the same record. */
        AFTER_COMMIT
    }

    /** Says who sends the duplicate. The first request comes from the office. */
    enum Asker {
        SAME_CALLER,
        COLLEAGUE,
        OUTSIDER
    }

    /** Describes one first request. Each {@link Asker} then sends a duplicate. */
    public record Case(Hider hider, Reason reason, Key key, String result, boolean isAnonymous, Moment moment) {
        String path() {
            return "hirings/" + key + "/" + hider.method + "/" + result + "/" + hider + "/" + reason;
        }

        boolean isPossible() {
            boolean canBeStaged = switch (moment) {
                case AFTER_RESPONSE -> true;
                case DURING_FILTERS, AFTER_FILTER_THREW -> hider.method.matches("provided|opaque|empty");
                case AFTER_COMMIT -> key != Key.HEADER;
            };
            return canBeStaged
                    && (key != Key.PAUSED_HEADER || moment == Moment.AFTER_COMMIT)
                    && !(key == Key.SHARED && isAnonymous)
                    && !(hider.isDeclared() && reason == Reason.METHOD)
                    && !(hider.needsResponse() && result.equals("entity"))
                    && !(hider == Hider.MAPPER && key == Key.CLAIM);
        }

        /** Returns whether the commit is certain to store all that a duplicate needs. */
        boolean isCompleteAtCommit() {
            boolean hasDraft = hider != Hider.XML_CALLBACK && hider != Hider.XML_ADAPTER_IN_ELEMENT;
            return hasDraft && !hider.passesUndeclaredProvider() && reason == Reason.CALLER;
        }

        /** A key in a header belongs to its user. Without providers, its response is fixed for whoever has the key. */
        List<Asker> askers() {
            boolean isFixed = key == Key.HEADER && hider.isOfEntity();
            return key.isHeader() && (!isAnonymous || isFixed) ? List.of(Asker.SAME_CALLER) : List.of(Asker.values());
        }

        boolean hasOnlyStatus() {
            return hider == Hider.HEADER_WITHOUT_BODY;
        }
    }

    public HiddenFieldCases(Client client) {
        this(client, true);
    }

    /** The second argument is the application's value of {@code idempotent.http.allow-anonymous}. */
    public HiddenFieldCases(Client client, boolean allowsGuests) {
        this.allowsGuests = allowsGuests;
        this.client = client;
    }

    /** Returns every case that needs no JAXB for a step of 1, and a sample for a larger step. */
    public static List<Case> cases(int step) {
        return cases(step, hider -> !hider.writesXml());
    }

    /** Returns every case that needs JAXB for a step of 1, and a sample for a larger step. */
    public static List<Case> xmlCases(int step) {
        return cases(step, Hider::writesXml);
    }

    private static List<Case> cases(int step, Predicate<Hider> isChosen) {
        List<Case> all = new ArrayList<>();
        for (Moment moment : Moment.values()) {
            for (Hider hider : Hider.values()) {
                for (Reason reason : Reason.values()) {
                    for (Key key : Key.values()) {
                        for (String result : List.of("entity", "response")) {
                            all.add(new Case(hider, reason, key, result, false, moment));
                            all.add(new Case(hider, reason, key, result, true, moment));
                        }
                    }
                }
            }
        }
        all.removeIf(one -> !one.isPossible() || !isChosen.test(one.hider()));
        List<Case> sample = new ArrayList<>();
        for (int i = 0; i < all.size(); i += step) {
            sample.add(all.get(i));
        }
        return sample;
    }

    /** Runs one case, and returns a line for each duplicate that has got something else than the rule says. */
    public List<String> breaches(Case one) {
        String key = UUID.randomUUID().toString();
        Map<Asker, CompletableFuture<String>> early = new HashMap<>();
        String first = first(one, key, early);
        List<String> breaches = new ArrayList<>();
        boolean isHidden = one.reason() == Reason.METHOD && one.hider() != Hider.NOBODY;
        boolean isExpected = one.moment() == Moment.AFTER_FILTER_THREW
                ? first.startsWith("503")
                : first.matches("(20.|422) .*")
                        && first.contains(one.hider().addsHeader() ? "raised" : Hirings.SALARY) != isHidden;
        if (!isExpected) {
            breaches.add(one + ": the first request got " + first);
        }
        for (Asker asker : one.askers()) {
            Set<String> allowed = allowed(one, asker, first);
            String during = early.containsKey(asker) ? early.get(asker).join() : IN_PROGRESS;
            if (!during.equals(IN_PROGRESS) && !allowed.contains(during)) {
                breaches.add(one + ": " + asker + " got " + during + " before the response, instead of " + allowed);
            }
            String after = retry(one, asker, key);
            if (!allowed.contains(after)) {
                breaches.add(one + ": " + asker + " got " + after + " instead of " + allowed);
            }
        }
        return breaches;
    }

    /**
     * Returns a line for each duplicate that gets something else than the rules say, if the node has died right after the
     * commit.
     *
     * @param saveRecord saves the newest record, and returns a task that restores it
     */
    public List<String> findBreachesAfterCrash(List<Case> cases, Supplier<Runnable> saveRecord) {
        List<Crash> crashes = cases.stream()
                .filter(one -> one.moment() == Moment.AFTER_COMMIT)
                .map(one -> stageCrash(one, saveRecord))
                .toList();
        List<String> breaches = new ArrayList<>();
        for (Crash crash : crashes) {
            for (Asker asker : crash.of().askers()) {
                Set<String> allowed = allowedAfterCrash(crash, asker);
                String seen = retry(crash.of(), asker, crash.key());
                if (!allowed.contains(seen)) {
                    breaches.add(crash.of() + ": " + asker + " got " + seen + " instead of " + allowed);
                }
            }
        }
        return breaches;
    }

    /** Holds the key and the response of a first request whose record is as its commit has left it. */
    private record Crash(Case of, String key, String first) {}

    /** Sends a first request, and undoes what is stored after its commit. */
    private Crash stageCrash(Case one, Supplier<Runnable> saveRecord) {
        String key = UUID.randomUUID().toString();
        String place = Hiders.CommitPause.PREFIX + key;
        disturb("hold", place);
        CompletableFuture<String> first = send(one, Asker.SAME_CALLER, key);
        disturb("await", place);
        Runnable restoreRecord = saveRecord.get();
        disturb("release", place);
        first.join();
        retry(one, Asker.SAME_CALLER, key);
        restoreRecord.run();
        return new Crash(one, key, first.join());
    }

    private String first(Case one, String key, Map<Asker, CompletableFuture<String>> early) {
        if (one.moment() == Moment.AFTER_FILTER_THREW) {
            disturb("fail", key);
        }
        if (one.moment() == Moment.AFTER_RESPONSE || one.moment() == Moment.AFTER_FILTER_THREW) {
            return send(one, Asker.SAME_CALLER, key).join();
        }
        String place = one.moment() == Moment.AFTER_COMMIT ? Hiders.CommitPause.PREFIX + key : key;
        disturb("hold", place);
        CompletableFuture<String> first = send(one, Asker.SAME_CALLER, key);
        disturb("await", place);
        if (one.isCompleteAtCommit() && one.key() == Key.CLAIM) {
            for (Asker asker : one.askers()) {
                early.put(asker, send(one, asker, key).thenApply(seen -> seen.replace(IN_PROGRESS, "a needless wait")));
                early.get(asker).join();
            }
        } else {
            // Some servers have threads for only two waiting duplicates.
            Asker asker = one.askers().get(one.hider().ordinal() % one.askers().size());
            early.put(asker, send(one, asker, key));
            // A duplicate that waits cannot be seen from here. One that is wrongly replayed comes back at once.
            early.get(asker)
                    .copy()
                    .completeOnTimeout("", 30, TimeUnit.MILLISECONDS)
                    .join();
        }
        disturb("release", place);
        return first.join();
    }

    /** Says how the sender of a duplicate is related to the first caller. */
    private enum Relation {
        FIRST_CALLER,
        SHARER,
        STRANGER
    }

    /** This is the rule of callers. */
    private Relation relate(Case one, Asker asker) {
        if (one.key().isHeader()) {
            return Relation.FIRST_CALLER;
        }
        if (one.isAnonymous() && !allowsGuests) {
            return Relation.STRANGER;
        }
        if (asker == Asker.SAME_CALLER) {
            return Relation.FIRST_CALLER;
        }
        return one.key() == Key.SHARED || one.isAnonymous() ? Relation.SHARER : Relation.STRANGER;
    }

    /** This is the oracle. */
    private Set<String> allowed(Case one, Asker asker, String first) {
        Relation relation = relate(one, asker);
        if (relation == Relation.STRANGER && !one.hasOnlyStatus()) {
            return Set.of(NOT_ALLOWED);
        }
        if (one.moment() == Moment.AFTER_FILTER_THREW) {
            return Set.of(GONE);
        }
        if (relation != Relation.FIRST_CALLER) {
            return allowedToAnother(one, asker, first);
        }
        return asker == Asker.OUTSIDER ? allowedToOutsiderWithTheKey(one, first) : Set.of(first);
    }

    /** A guest with the header key counts as the first caller. The providers run again, and may hide more. */
    private Set<String> allowedToOutsiderWithTheKey(Case one, String first) {
        boolean mayHideMore = one.hider().isDeclared()
                || one.hider() == Hider.FILTER_STREAM
                || one.hider() == Hider.INTERCEPTOR_STREAM;
        String withoutHeader = first.replaceFirst("\\[.*?]", "[]");
        return Set.copyOf(List.of(first, mayHideMore ? requestOwnResponse(one, Asker.OUTSIDER) : withoutHeader));
    }

    private Set<String> allowedToAnother(Case one, Asker asker, String first) {
        if (one.hasOnlyStatus()) {
            return Set.of(ONLY_STATUS);
        }
        if (one.hider().passesUndeclaredProvider()) {
            return Set.of(GONE);
        }
        String own = requestOwnResponse(one, asker);
        if (one.hider().isDeclared()) {
            return Set.of(own);
        }
        if (!own.equals(first)) {
            return Set.of(GONE);
        }
        return one.isCompleteAtCommit() ? Set.of(first) : Set.of(first, GONE);
    }

    private Set<String> allowedAfterCrash(Crash crash, Asker asker) {
        Case one = crash.of();
        if (one.hasOnlyStatus()) {
            return Set.of(ONLY_STATUS);
        }
        Set<String> usual = allowed(one, asker, crash.first());
        if (usual.contains(NOT_ALLOWED) || one.isCompleteAtCommit()) {
            return usual;
        }
        // An entity that has hidden its salary cannot always be deserialized, and its draft is then not stored. An
        // exception can be stored together with its response, which leaves nothing to undo.
        return one.hider().passesUndeclaredProvider() && one.hider() != Hider.MAPPER
                ? Set.of(GONE)
                : Stream.concat(usual.stream(), Stream.of(GONE)).collect(Collectors.toSet());
    }

    private String requestOwnResponse(Case one, Asker asker) {
        return send(one, asker, UUID.randomUUID().toString()).join();
    }

    /** The client can have its response before the record has it. */
    private String retry(Case one, Asker asker, String key) {
        Instant until = Instant.now().plus(Duration.ofSeconds(20));
        String seen;
        do {
            seen = send(one, asker, key).join();
        } while (seen.equals(IN_PROGRESS) && Instant.now().isBefore(until));
        return seen;
    }

    private CompletableFuture<String> send(Case one, Asker asker, String key) {
        String user = asker == Asker.SAME_CALLER ? "ann" : "bob";
        Map<String, String> headers = new HashMap<>(client.login(one.isAnonymous() ? "" : user));
        headers.put("Idempotency-Key", key);
        headers.put(Hiders.ADDRESS, asker == Asker.OUTSIDER ? Hiders.OUTSIDE : "office");
        // Guests under a key expression are one caller only if their requests are equal. The outsider then differs in
        // nothing but the header that a request filter removes.
        if (asker == Asker.COLLEAGUE || !one.isAnonymous() || one.key().isHeader()) {
            headers.putAll(Wire.newHeaders());
            headers.put("X-Azure-Ref", UUID.randomUUID().toString());
        }
        return client.post(one.path(), headers).thenApply(HiddenFieldCases::seen);
    }

    private void disturb(String how, String key) {
        int status =
                client.post("disturbances/" + how + "/" + key, Map.of()).join().statusCode();
        if (status != 204) {
            throw new IllegalStateException("The request to " + how + " got " + status);
        }
    }

    /** Returns the code of a rejection, or status, salary header and body. */
    private static String seen(HttpResponse<byte[]> response) {
        String body = Wire.body(response);
        List<String> salary = response.headers().allValues(Hiders.SALARY_HEADER);
        boolean isRejection = response.statusCode() == 409 || response.statusCode() == 403;
        if (isRejection && salary.isEmpty() && !body.contains(Hirings.SALARY)) {
            return body.replaceAll("(?s)\\{.*\"code\":\"([a-z-]+)\".*", "$1");
        }
        return response.statusCode() + " " + salary + " " + body;
    }
}
