// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.records;

import java.util.List;

import jakarta.json.JsonObject;

import io.idempotent.internal.operator.SearchResult;
import io.idempotent.internal.operator.SearchResult.Gap;
import io.idempotent.internal.operator.SearchResult.Reason;
import io.idempotent.jaxrs.internal.problem.ProblemDocument;

/** Writes the result of a search by a part of a key, and explains what that search has left out. */
public final class SearchJson {
    private static final String USE_WHOLE_KEY = " Find those calls by their whole key.";

    private SearchJson() {}

    /** Returns a JSON document with the records, and with one gap for each reason. */
    public static JsonObject of(SearchResult result) {
        List<JsonObject> records = result.calls().stream().map(RecordsJson::of).toList();
        List<JsonObject> gaps = result.gaps().stream()
                .map(Gap::reason)
                .distinct()
                .sorted()
                .map(reason -> describeGap(reason, result))
                .toList();
        return ProblemDocument.JSON
                .createObjectBuilder()
                .add("records", RecordsJson.array(records))
                .add("gaps", RecordsJson.array(gaps))
                .build();
    }

    private static JsonObject describeGap(Reason reason, SearchResult result) {
        List<String> operations = result.gaps().stream()
                .filter(gap -> gap.reason() == reason)
                .flatMap(gap -> gap.operation().stream())
                .sorted()
                .toList();
        return ProblemDocument.JSON
                .createObjectBuilder()
                .add("reason", RecordsJson.word(reason))
                .add("operations", ProblemDocument.JSON.createArrayBuilder(operations))
                .add("detail", explain(reason))
                .build();
    }

    private static String explain(Reason reason) {
        return switch (reason) {
            case LIMIT -> "More calls have this part, and only the newest are listed. Search for a rarer part.";
            case TIMEOUT ->
                "The search timed out before it had checked all records. Find an older call by its whole key.";
            case UNAVAILABLE ->
                "A database did not respond, or has an unreadable record. Check the log, and search again.";
            case KEY_NOT_STORED ->
                "Keys were not stored, because idempotent.records.store-keys was false." + USE_WHOLE_KEY;
            case KEY_ERASED -> "Some keys were erased." + USE_WHOLE_KEY;
            case KEY_CUT -> "Some keys are so long that their last parts may be cut off." + USE_WHOLE_KEY;
            case KEY_NOT_SEPARATED -> "The key has two values with nothing between them." + USE_WHOLE_KEY;
            case TOKEN -> "The keys are one-time tokens, which cannot be searched.";
            case UNKNOWN_OPERATION ->
                "This node does not know the operation, so it misses a part beside constant text." + USE_WHOLE_KEY;
            case NOT_IN_DATABASE -> "The records are not in the database, so they cannot be searched.";
        };
    }
}
