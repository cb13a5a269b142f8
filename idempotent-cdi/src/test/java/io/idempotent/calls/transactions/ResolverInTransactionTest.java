// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.idempotent.Idempotent;
import io.idempotent.InvalidOperationException;
import io.idempotent.Refusal;
import io.idempotent.internal.tx.ContainerTransactions;
import io.idempotent.spi.PrincipalResolver;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A resolver that throws for a guest, and is asked in the transaction of the call's caller. */
class ResolverInTransactionTest {
    @ApplicationScoped
    public static class Joining implements PrincipalResolver {
        @Override
        @Transactional
        public Optional<String> principal() {
            throw new IllegalStateException("There is no user");
        }
    }

    @ApplicationScoped
    public static class Suspending implements PrincipalResolver {
        @Override
        @Transactional(TxType.NOT_SUPPORTED)
        public Optional<String> principal() {
            throw new IllegalStateException("There is no user");
        }
    }

    /** Finds its user in a table. */
    @ApplicationScoped
    public static class Querying implements PrincipalResolver {
        @Inject
        DataSource database;

        @Override
        public Optional<String> principal() {
            try (Connection connection = database.getConnection();
                    Statement statement = connection.createStatement();
                    ResultSet users = statement.executeQuery("SELECT name FROM signed_in")) {
                return users.next() ? Optional.of(users.getString(1)) : Optional.empty();
            } catch (SQLException failure) {
                throw new IllegalStateException(failure);
            }
        }
    }

    @ApplicationScoped
    public static class Orders {
        @Transactional
        @Idempotent(key = "#{order}")
        public String place(String order) {
            return UUID.randomUUID().toString();
        }
    }

    private static Application start(Class<?> resolver) {
        return Application.start(Map.of("idempotent.datasource", "default"), resolver, Orders.class);
    }

    private static String placeInTransaction(Application application) throws Exception {
        return application
                .bean(ContainerTransactions.class)
                .call(() -> application.bean(Orders.class).place("a"));
    }

    @Test
    void resolverThatRollsBack_isNamedAsTheCause() {
        try (Application application = start(Joining.class)) {
            assertThatThrownBy(() -> placeInTransaction(application))
                    .isInstanceOf(InvalidOperationException.class)
                    .hasMessageContaining("IDEMPOTENT-895");
            assertThat(application.bean(Orders.class).place("a")).isNotBlank();
        }
    }

    @Test
    void resolverOutsideTheTransaction_letsAGuestsCallCommit() throws Exception {
        try (Application application = start(Suspending.class)) {
            assertThat(placeInTransaction(application)).isEqualTo(placeInTransaction(application));
        }
    }

    /** This is why the library does not suspend the transaction for the resolver. */
    @Test
    void userWhomTheCallersTransactionHasCreated_ownsTheResult() throws Exception {
        try (Application application = start(Querying.class)) {
            application.execute("CREATE TABLE signed_in (name VARCHAR(10))");
            application.bean(ContainerTransactions.class).call(() -> {
                application.execute("INSERT INTO signed_in VALUES ('ann')");
                return application.bean(Orders.class).place("a");
            });
            application.execute("UPDATE signed_in SET name = 'bob'");

            assertThatThrownBy(() -> placeInTransaction(application))
                    .hasFieldOrPropertyWithValue("refusal", Refusal.NOT_ALLOWED);
        }
    }
}
