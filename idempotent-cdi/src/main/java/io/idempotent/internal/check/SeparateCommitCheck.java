// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.util.List;
import java.util.Set;

import io.idempotent.Recovery;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.server.jpa.PersistenceUnits;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;

/**
 * Finds a transactional method whose writes cannot commit with its record. Such a method looks as if it committed once
 * for each key, so it must declare that a retry may write again. A lock has no record, and is exempt.
 */
public record SeparateCommitCheck(DeployedApplication application, BeanMethod method, Definition definition) {
    private static final String LOCAL_TRANSACTION = "jakarta.persistence.EntityTransaction";
    private static final String FACTORY = "jakarta.persistence.EntityManagerFactory";
    private static final Set<String> IN_TRANSACTION = Set.of("runInTransaction", "callInTransaction");

    /** Returns the errors of a method whose records are in Redis, and in no database. */
    public List<Problem> withRedisAlone() {
        if (!seemsAtomic()
                || definition.isDurabilityDeclared()
                || application.declaredDatasources().isEmpty()) {
            return List.of();
        }
        return error(
                Message.VOLATILE_BESIDE_DATASOURCES,
                "is transactional, and the application has a datasource, but its records are in Redis alone and do not"
                        + " commit with its writes. Set durability = VOLATILE if a retry after a crash may repeat its"
                        + " writes. Otherwise set idempotent.datasource, as docs/operations/redis.md#moving-to-a-database"
                        + " describes, because the database has no earlier records");
    }

    /**
     * Returns the errors of a method whose records are in a database. Units without JTA alone prove nothing, because
     * the method may only read from them, and write through JDBC.
     */
    public List<Problem> withDatabase() {
        if (!seemsAtomic()
                || definition.recovery() != Recovery.UNSPECIFIED
                || !PersistenceUnits.areAllOutsideJta(application.modules())
                || !usesLocalTransaction()) {
            return List.of();
        }
        return error(
                Message.DATABASE_WITHOUT_PERSISTENCE_UNIT,
                "uses a transaction of a persistence unit, and no unit has a JTA datasource. "
                        + PersistenceUnits.USE_JTA
                        + ". If a retry may repeat those writes, set recovery = RETRY instead");
    }

    private boolean seemsAtomic() {
        return method.businessLogicTransaction().isTransactional()
                && !definition.isLock()
                && !method.isExemptFromClassAnnotation();
    }

    private boolean usesLocalTransaction() {
        return method.calls()
                        .anyMatch(called -> called.owner().equals(FACTORY) && IN_TRANSACTION.contains(called.name()))
                || ReachedCode.calledFrom(
                                method.method().getDeclaringClass(),
                                method.method().getName()::equals)
                        .contains(LOCAL_TRANSACTION);
    }

    private List<Problem> error(Message message, String text) {
        return List.of(new Problem(message, Problem.place(method.method()), text));
    }
}
