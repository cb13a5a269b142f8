// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package store;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import com.mongodb.ReadConcern;
import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.FindOneAndUpdateOptions;
import com.mongodb.client.model.IndexOptions;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.ReturnDocument;
import com.mongodb.client.result.UpdateResult;
import org.bson.Document;
import org.bson.conversions.Bson;
import org.jspecify.annotations.Nullable;

import static com.mongodb.client.model.Filters.eq;
import static store.Expressions.NOW;
import static store.Expressions.op;

/** Sends atomic commands for single documents of a collection, either in the thread's transaction or apart from it. */
final class Documents {
    /** Jobs read expired records, and a record with a renewed lease looks expired. So the purge leaves a margin. */
    private static final Duration PURGE_DELAY = Duration.ofDays(1);

    private final MongoCollection<Document> collection;
    private final Bson projection;
    private final @Nullable MongoTransactions transactions;

    private Documents(
            MongoCollection<Document> collection, List<String> fields, @Nullable MongoTransactions transactions) {
        this.collection = collection;
        this.projection = Projections.fields(Projections.include(fields), Projections.computed("now", NOW));
        this.transactions = transactions;
    }

    /** Each command commits by itself. It replies only with what a majority has stored, which no election undoes. */
    static Documents apart(MongoCollection<Document> collection, List<String> fields, Duration timeout) {
        MongoCollection<Document> durable = collection
                .withWriteConcern(WriteConcern.MAJORITY)
                .withReadConcern(ReadConcern.MAJORITY)
                .withReadPreference(ReadPreference.primary())
                .withTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
        return new Documents(durable, fields, null);
    }

    /** Each command joins the thread's transaction, and throws if there is none that can commit. */
    static Documents inTransaction(
            MongoCollection<Document> collection, List<String> fields, MongoTransactions transactions) {
        return new Documents(collection, fields, transactions);
    }

    /** Lets MongoDB delete the documents whose time {@code until} is long past. */
    void createPurgeIndex() {
        IndexOptions purge = new IndexOptions().expireAfter(PURGE_DELAY.toSeconds(), TimeUnit.SECONDS);
        collection.withTimeout(1, TimeUnit.MINUTES).createIndex(Indexes.ascending("until"), purge);
    }

    /** Returns the document that matches, with the server's time in the field {@code now}. */
    Optional<Document> find(Bson filter) {
        if (transactions == null) {
            return Optional.ofNullable(
                    collection.find(filter).projection(projection).first());
        }
        return transactions.call(session -> Optional.ofNullable(
                collection.find(session, filter).projection(projection).first()));
    }

    /** Sets fields of the document that matches, and returns whether there was one. */
    boolean update(Bson filter, Document fields) {
        List<Document> update = List.of(new Document("$set", fields));
        UpdateResult result = transactions == null
                ? collection.updateOne(filter, update)
                : transactions.call(session -> collection.updateOne(session, filter, update));
        return result.getMatchedCount() == 1;
    }

    /**
     * Inserts the document, or sets its fields if the condition holds. Either way it returns the document, like
     * {@link #find}. MongoDB does not write a document that stays the same, so a duplicate aborts no transaction.
     */
    Document insertOrUpdateIf(String id, Document condition, Document fields) {
        Document isNew = op("$not", "$until");
        Document changed = op("$mergeObjects", "$$ROOT", fields, new Document("since", NOW));
        Document next = op("$cond", op("$or", isNew, condition), changed, "$$ROOT");
        List<Document> update = List.of(new Document("$replaceWith", next));
        FindOneAndUpdateOptions options = new FindOneAndUpdateOptions()
                .upsert(true)
                .returnDocument(ReturnDocument.AFTER)
                .projection(projection);
        Document found = transactions == null
                ? collection.findOneAndUpdate(eq(id), update, options)
                : transactions.call(session -> collection.findOneAndUpdate(session, eq(id), update, options));
        // If the driver repeats a write whose reply was lost, MongoDB returns the document without the projection.
        Objects.requireNonNull(found).putIfAbsent("now", found.get("since"));
        return found;
    }
}
