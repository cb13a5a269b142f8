// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package documents;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;

import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;

/**
 * Begins and commits its own transaction, so the key must be stored between those two calls.
 *
 * <p>Such an EJB suspends its caller's transaction, and commits by itself, like a callee with {@code REQUIRES_NEW}. An
 * annotation on the endpoint cannot stop a retry from repeating that write. So the endpoint passes the header
 * {@code Idempotency-Key}, and this bean calls the programmatic API between {@code begin()} and {@code commit()}. The
 * key then commits with the document.
 *
 * <p>The limits of a service method in {@code docs/tasks/existing-endpoint.md} apply here, too.
 */
@Stateless
@TransactionManagement(TransactionManagementType.BEAN)
public class Documents {
    @Resource
    UserTransaction transaction;

    @PersistenceContext
    EntityManager entities;

    @Inject
    Idempotency idempotency;

    /** Returns the document's id. The key is null for a client that sends none. */
    public String add(String key, String title) throws Exception {
        IdempotentOperation<String> adding = idempotency
                .operation("add-document", String.class)
                .optionalKey()
                .includePrincipal()
                .rollbackOn(Exception.class)
                .build();
        transaction.begin();
        try {
            String id = adding.key(key).payload(title).call(() -> insert(title));
            transaction.commit();
            return id;
        } finally {
            if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
                transaction.rollback();
            }
        }
    }

    private String insert(String title) throws EmptyTitleException {
        Document document = new Document(title);
        entities.persist(document);
        if (title.isEmpty()) {
            throw new EmptyTitleException();
        }
        return document.id;
    }

    public long count(String title) {
        return entities.createQuery("SELECT COUNT(d) FROM Document d WHERE d.title = :title", Long.class)
                .setParameter("title", title)
                .getSingleResult();
    }
}
