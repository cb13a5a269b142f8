// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.time.Instant;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Indexes;
import io.idempotent.Idempotent;
import io.quarkus.scheduler.Scheduled;
import org.bson.Document;
import store.MongoTransactions;

/** Writes one report per tick, however many nodes run. */
@ApplicationScoped
public class ReportJob {
    private final Orders orders;
    private final MongoCollection<Document> reports;
    private final MongoTransactions transactions;

    ReportJob(Orders orders, MongoDatabase database, MongoTransactions transactions) {
        this.orders = orders;
        this.reports = database.getCollection("reports");
        this.transactions = transactions;
        // This also creates the collection, which a transaction across shards could not do.
        reports.createIndex(Indexes.ascending("time"));
    }

    @Scheduled(every = "${shop.report-every}")
    @Transactional
    @Idempotent(name = "write-report", period = "schedule")
    public void write() {
        Document report = new Document("time", Instant.now()).append("orders", orders.count());
        transactions.call(session -> reports.insertOne(session, report));
    }
}
