// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;

/** Manages its own transaction. */
@Stateless
@TransactionManagement(TransactionManagementType.BEAN)
public class ManualJournal implements Journal {
    @Resource
    UserTransaction transaction;

    @Inject
    Books books;

    @Override
    public void write(String order) throws Exception {
        transaction.begin();
        books.book(order);
        transaction.commit();
    }
}
