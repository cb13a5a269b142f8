// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.time.Duration;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoDatabase;
import io.idempotent.spi.IdempotencyStore;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import store.MongoStore;
import store.MongoTransactions;

/** Builds the store and the shop's access to MongoDB from one client, because a session belongs to its client. */
@ApplicationScoped
public class StoreSetup {
    @Produces
    @Singleton
    MongoDatabase database(MongoClient client, @ConfigProperty(name = "quarkus.mongodb.database") String name) {
        return client.getDatabase(name);
    }

    @Produces
    @Singleton
    MongoTransactions transactions(
            MongoClient client, TransactionManager manager, TransactionSynchronizationRegistry registry) {
        return new MongoTransactions(client, manager, registry);
    }

    @Produces
    @ApplicationScoped
    IdempotencyStore store(
            MongoDatabase database,
            MongoTransactions transactions,
            @ConfigProperty(name = "shop.store-timeout") Duration timeout) {
        return MongoStore.open(database, transactions, timeout);
    }
}
