// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.records;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;

import io.idempotent.IdempotencyRecord;
import io.idempotent.KeyPart;
import io.idempotent.PeriodicJob;
import io.idempotent.internal.operator.CallCounts;
import io.idempotent.internal.operator.RecordDetails;
import io.idempotent.jaxrs.internal.problem.ProblemDocument;
import io.idempotent.spi.Monitoring;
import io.idempotent.spi.Monitoring.InDoubt;
import io.idempotent.spi.Monitoring.Minute;
import io.idempotent.spi.Monitoring.State;
import org.jspecify.annotations.Nullable;

/** Writes and reads the JSON documents of the operator endpoints. The documents contain no token, payload or result. */
public final class RecordsJson {
    /**
     * The maximum number of candidate keys that {@link #keys} returns. It is limited because each candidate needs its
     * own lookup.
     */
    private static final int MAX_CANDIDATE_KEYS = 1024;

    private static final List<Function<String, Object>> TYPES = List.of(
            BigDecimal::new,
            Boolean::valueOf,
            UUID::fromString,
            LocalDate::parse,
            LocalDateTime::parse,
            YearMonth::parse,
            Instant::parse);

    private RecordsJson() {}

    /** Returns a JSON document that lists the records. */
    public static JsonObject of(Collection<IdempotencyRecord> records) {
        return ProblemDocument.JSON
                .createObjectBuilder()
                .add("records", array(records.stream().map(RecordsJson::of).toList()))
                .build();
    }

    /** Returns a JSON document that lists the periodic jobs. */
    public static JsonObject ofJobs(List<PeriodicJob> jobs, Predicate<PeriodicJob> hasFailed) {
        return ProblemDocument.JSON
                .createObjectBuilder()
                .add("jobs", array(jobs.stream().map(job -> of(job, hasFailed)).toList()))
                .build();
    }

    private static JsonObject of(PeriodicJob job, Predicate<PeriodicJob> hasFailed) {
        JsonObjectBuilder json = ProblemDocument.JSON
                .createObjectBuilder()
                .add("operation", job.operation())
                .add("periodMillis", job.period().toMillis())
                .add("state", word(job.state()))
                .add("failed", hasFailed.test(job));
        job.lastRun().ifPresent(time -> json.add("lastRun", time.toString()));
        job.nextDue().ifPresent(time -> json.add("nextDue", time.toString()));
        job.record().ifPresent(shown -> json.add("record", of(shown)));
        return json.build();
    }

    /** Returns the JSON document of a record, with the time at which its call began and whether that call failed. */
    public static JsonObject of(RecordDetails details) {
        return ProblemDocument.JSON
                .createObjectBuilder(of(details.record()))
                .add("began", details.began().toString())
                .add("failed", details.hasFailed() || details.record().failure().isPresent())
                .build();
    }

    private static JsonObject of(IdempotencyRecord shown) {
        JsonObjectBuilder json =
                ProblemDocument.JSON.createObjectBuilder().add("id", shown.id()).add("operation", shown.operation());
        shown.tenant().ifPresent(tenant -> json.add("tenant", tenant));
        shown.datasource().ifPresent(datasource -> json.add("datasource", datasource));
        json.add("state", word(shown.state()))
                .add("since", shown.since().toString())
                .add("attempts", shown.attempts())
                .add("timesAsked", shown.timesAsked());
        shown.leaseUntil().ifPresent(end -> json.add("leaseUntil", end.toString()));
        shown.expiresAt().ifPresent(end -> json.add("expiresAt", end.toString()));
        shown.note().ifPresent(note -> json.add("note", note));
        shown.failure().ifPresent(failure -> json.add("failure", failure));
        shown.key().ifPresent(key -> json.add("key", key));
        if (!shown.childKeys().isEmpty()) {
            JsonObjectBuilder childKeys = ProblemDocument.JSON.createObjectBuilder();
            shown.childKeys().forEach(childKeys::add);
            json.add("childKeys", childKeys);
        }
        return json.build();
    }

    /**
     * Returns the JSON status document for operators. It has the activity of this node, and the number of calls on all
     * nodes that are in doubt (nobody knows whether they took effect). A store that does not reply is reported in the
     * document, and causes no exception.
     */
    public static JsonObject of(Monitoring monitoring, List<CallCounts> counts, Instant now) {
        Map<String, State> stores = monitoring.stores();
        List<JsonObject> deployed =
                monitoring.operations().stream().map(RecordsJson::of).toList();
        JsonArray lastHour = operations(counts);
        List<JsonObject> states = stores.entrySet().stream()
                .map(store -> store(store.getKey(), store.getValue(), stores.keySet()))
                .toList();
        JsonObjectBuilder json = ProblemDocument.JSON
                .createObjectBuilder()
                .add("now", now.toString())
                .add("deployed", array(deployed))
                .add("operations", lastHour)
                .add("stores", array(states));
        boolean isWholeStoreDown = stores.entrySet().stream()
                .anyMatch(store -> store.getValue() == State.DOWN && !isDatasource(store.getKey()));
        if (!isWholeStoreDown) {
            json.add("inDoubt", inDoubt(monitoring.inDoubt()));
        }
        return json.build();
    }

    private static JsonArray operations(List<CallCounts> minutes) {
        Map<String, List<JsonObject>> byOperation = minutes.stream()
                .collect(Collectors.groupingBy(
                        counts -> counts.minute().operation(),
                        TreeMap::new,
                        Collectors.mapping(RecordsJson::of, Collectors.toList())));
        List<JsonObject> operations = new ArrayList<>();
        byOperation.forEach((name, itsMinutes) -> operations.add(operation(name, itsMinutes)));
        return array(operations);
    }

    private static JsonObject operation(String name, List<JsonObject> minutes) {
        return ProblemDocument.JSON
                .createObjectBuilder()
                .add("operation", name)
                .add("minutes", array(minutes))
                .build();
    }

    private static JsonObject of(Monitoring.Deployed deployed) {
        return ProblemDocument.JSON
                .createObjectBuilder()
                .add("operation", deployed.operation())
                .add("key", deployed.key())
                .add("store", deployed.store())
                .add("retentionMillis", deployed.retention().toMillis())
                .build();
    }

    private static JsonObject of(CallCounts counts) {
        Minute minute = counts.minute();
        return ProblemDocument.JSON
                .createObjectBuilder()
                .add("at", minute.at().toString())
                .add("calls", minute.calls())
                .add("duplicates", minute.duplicates())
                .add("failures", minute.failures())
                .add("ran", counts.ran())
                .add("replayed", counts.replayed())
                .add("rejected", counts.rejected())
                .add("failed", counts.failed())
                .build();
    }

    /** Returns whether the name of a store refers to one of several datasources. */
    private static boolean isDatasource(String store) {
        return store.startsWith("database:");
    }

    private static JsonObject store(String name, State state, Set<String> all) {
        String withOutage = all.stream().anyMatch(RecordsJson::isDatasource)
                ? "Some datasources cannot be used, and their records are missing here."
                : "Some tenants' databases cannot be used, and their records are missing here. The log names them.";
        JsonObjectBuilder json =
                ProblemDocument.JSON.createObjectBuilder().add("name", name).add("state", word(state));
        return switch (state) {
            case UP -> json.build();
            case DEGRADED ->
                json.add(
                                "note",
                                name.equals("database")
                                        ? withOutage
                                        : "It does not respond. Durable operations use the database alone; others are rejected.")
                        .build();
            case DOWN ->
                json.add(
                                "note",
                                isDatasource(name)
                                        ? "It does not respond. The calls of its operations are rejected."
                                        : "It does not respond. Idempotent calls are rejected.")
                        .build();
        };
    }

    private static JsonObject inDoubt(List<InDoubt> operations) {
        JsonObjectBuilder json = ProblemDocument.JSON
                .createObjectBuilder()
                .add("count", operations.stream().mapToLong(InDoubt::calls).sum());
        operations.stream()
                .map(InDoubt::oldest)
                .min(Comparator.naturalOrder())
                .ifPresent(oldest -> json.add("oldest", oldest.toString()));
        return json.build();
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static JsonArray array(List<JsonObject> entries) {
        JsonArrayBuilder json = ProblemDocument.JSON.createArrayBuilder();
        entries.forEach(json::add);
        return json.build();
    }

    /**
     * Returns all keys that an operator's search may mean, given one JSON value per key part. There can be several,
     * because a key's digest depends on the Java types of its parts: the number 7 differs from the string "7". JSON has
     * no type for dates or UUIDs, so each string is also tried as every other type that it can be parsed as.
     */
    public static List<@Nullable Object[]> keys(JsonArray parts) {
        List<@Nullable Object[]> keys = new ArrayList<>();
        keys.add(new Object[0]);
        for (JsonValue part : parts) {
            List<@Nullable Object> meanings = meanings(part);
            if (keys.size() * meanings.size() > MAX_CANDIDATE_KEYS) {
                throw new IllegalArgumentException(
                        "Too many parts of the key can be a string or another value. Find the call by"
                                + " IdempotencyRecords.find, which takes the values themselves.");
            }
            keys = keys.stream()
                    .flatMap(key -> meanings.stream().map(meaning -> with(key, meaning)))
                    .toList();
        }
        return keys;
    }

    private static @Nullable Object[] with(@Nullable Object[] key, @Nullable Object part) {
        @Nullable Object[] longer = Arrays.copyOf(key, key.length + 1);
        longer[key.length] = part;
        return longer;
    }

    private static List<@Nullable Object> meanings(JsonValue part) {
        return switch (part.getValueType()) {
            case STRING -> meanings(((JsonString) part).getString());
            case NUMBER -> List.of(((JsonNumber) part).bigDecimalValue());
            case TRUE -> List.of(true);
            case FALSE -> List.of(false);
            case NULL -> List.of(KeyPart.optional(null));
            case ARRAY, OBJECT ->
                throw new IllegalArgumentException(
                        "A part of a key is a string, a number, true, false, or null if it is absent.");
        };
    }

    private static List<@Nullable Object> meanings(String text) {
        List<@Nullable Object> meanings = new ArrayList<>(List.of(KeyPart.anyLength(text)));
        for (Function<String, Object> type : TYPES) {
            try {
                Object read = type.apply(text);
                if (read.toString().equals(text)) {
                    meanings.add(read);
                }
            } catch (IllegalArgumentException | DateTimeException other) {
                // The text is not a value of this type, so try the next type.
            }
        }
        return meanings;
    }
}
