// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.browser;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import io.idempotent.it.Installation;
import io.idempotent.it.SampleClient;
import io.idempotent.it.SampleClient.Method;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.idempotent.it.browser.Browser.Key.ENTER;
import static org.assertj.core.api.Assertions.assertThat;

/** An operator finds each call in the console, or learns what to search for instead. */
@Tag("slow")
class ConsoleSearchIT extends WithConsole {
    private static final String TIME = "as of .*\\d\\d[:.]\\d\\d";

    @Test
    void eachOfManyCallsInDoubt_isOnAPage_andIsFoundByItsChildKey() throws Exception {
        desk.makeTrouble(100, 0, Duration.ZERO);
        for (int count = 0; count < 101; count++) {
            charge(UUID.randomUUID().toString());
        }
        String newest = childKeyOf(chargeInDoubt());

        browser.open(address, "document.title.startsWith('102 in doubt')");
        assertThat(readText("#doubts"))
                .contains("In doubt 102", "1 to 100 of 102")
                .doesNotContain(newest);
        assertThat(searchByPart(newest)).contains("Found 1 call", "charge: in doubt");

        browser.focus("#doubts .pager button:last-child");
        browser.press(ENTER);
        browser.awaitVisible("#doubts .pager span", "101 to 102 of 102");
        assertThat(readText("#doubts tbody")).contains(newest);
        checkBothWidths("second-page");

        for (int left = 101; left >= 100; left--) {
            openFirst(browser, "doubts");
            decide("free");
            browser.await("document.title.startsWith('" + left + " in doubt')");
        }
        assertThat(browser.text("String(document.querySelectorAll('#doubts tbody tr').length)"))
                .as("the first page, since the second one is empty")
                .isEqualTo("100");
        assertThat(readText("#doubts")).doesNotContain("Next");
    }

    @Test
    void childKey_findsItsCall_andTheResultShowsItsTime() throws Exception {
        String key = chargeInDoubt();
        String childKey = childKeyOf(key);

        for (String typed : List.of(childKey, childKey.substring(0, 8), "child key bank: " + childKey)) {
            assertThat(searchByPart(typed))
                    .as(typed)
                    .contains("Found 1 call", "charge: in doubt", childKey)
                    .containsPattern(TIME);
        }
        assertThat(searchByKey("charge", key, "clerk")).containsPattern(TIME);

        Console.settleAll(browser, "happened-without-result");
        assertThat(searchByPart(childKey)).contains("Found 1 call", "charge: done");
        checkBothWidths("child-key");
    }

    @Test
    void pieceOfAKey_isAnsweredWithWhatCanBeSearched_andAHitHasNoCaveatAboutTokens() throws Exception {
        String key = UUID.randomUUID().toString();
        charge(key);
        desk.trade(Method.GUARDED, "orders", desk.token(), sale());

        assertThat(searchByPart(key.substring(0, 8)))
                .containsSubsequence("Nothing was found", "You can search for a whole", "child key", "one-time tokens");
        checkBothWidths("not-found");
        assertThat(searchByPart(key)).contains("Found 1 call").doesNotContain("tokens");
    }

    @Test
    void oneKeyOfTwoCallers_givesRowsThatCanBeToldApart(Installation installation) throws Exception {
        String key = UUID.randomUUID().toString();
        desk.trade(Method.GUARDED, "transfers", key, sale());
        assertThat(searchByPart(key)).contains("Found 1 call").doesNotContain("different callers");
        new SampleClient(installation.server().address(), "trainee").trade(Method.GUARDED, "transfers", key, sale());

        assertThat(searchByPart(key)).contains("Found 2 calls", "different callers", "show-keys");
        checkBothWidths("two-callers");

        searchByKey("transfer", key, "trainee");
        assertThat(readText("#search .keys"))
                .matches("row in the table: \\d+")
                .isEqualTo(readText("#calls tr:first-child .keys"))
                .isNotEqualTo(readText("#calls tr:last-child .keys"));
    }

    @Test
    void onePartOfAKey_findsItsCallsInAllOperations_andTheGapsAreNamed() throws Exception {
        String key = "<b>'%" + UUID.randomUUID();
        desk.trade(Method.GUARDED, "charges", key, sale());
        desk.trade(Method.GUARDED, "transfers", key, sale());
        desk.trade(Method.GUARDED, "orders", desk.token(), sale());

        assertThat(searchByPart("<b>'%"))
                .contains("could not cover everything", "order: The keys are one-time tokens")
                .doesNotContain("No record");
        assertThat(searchByPart(key))
                .containsSubsequence("Found 2 calls", "transfer: done", "since", "charge: done")
                .doesNotContain(key);

        openFirst(browser, "calls");
        decide("erase");
        assertThat(readText("#calls tbody")).contains("charge").doesNotContain("transfer");
        assertThat(searchByPart(key)).contains("Found 1 call", "There may be more", "transfer: Some keys were erased");
        browser.assertClean(address);
    }

    @Test
    void pastedKey_isFoundByBothSearches() throws Exception {
        String key = UUID.randomUUID().toString();
        charge(key);

        for (String pasted : List.of(
                "\"%s\"",
                "  %s\t",
                " '%s' ",
                "“%s”",
                "\u00a0%s\u200b",
                "Idempotency-Key: \"%s\"",
                "\"%s",
                "%s\"",
                "%s,",
                "\"%s\",",
                "'%s';",
                "%s.")) {
            assertThat(searchByPart(pasted.formatted(key))).as(pasted).contains("Found 1 call");
            assertThat(searchByKey(" charge ", pasted.formatted(key) + "\n\n", "\"clerk\""))
                    .as(pasted)
                    .contains("Found 1 call");
        }
        checkBothWidths("found");
    }

    @Test
    void keyThatHasQuotationMarksItself_isFound() throws Exception {
        String key = "'" + UUID.randomUUID() + "'";
        charge(key);

        assertThat(searchByPart(key)).contains("Found 1 call");
        assertThat(searchByPart('"' + key + '"')).contains("Found 1 call");
    }

    private static String sale() {
        return "{\"number\":\"" + UUID.randomUUID() + "\",\"amount\":49}";
    }

    /** Returns the reference under which the bank has a charge. */
    private String childKeyOf(String charge) {
        return desk.ledger(Method.GUARDED).stream()
                .filter(entry -> entry.getString("notifyId").equals(charge))
                .findFirst()
                .orElseThrow()
                .getString("documentNo");
    }
}
