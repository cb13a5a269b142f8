// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import jakarta.ejb.EJB;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.interceptor.ExcludeClassInterceptors;
import jakarta.interceptor.Interceptors;

/** Commits alone, in a method that excludes the interceptors of its class. */
@Stateless(name = "audited")
@Interceptors(Audit.class)
public class AuditedJournal implements Journal {
    private Books books;

    @EJB
    public void setBooks(Books books) {
        this.books = books;
    }

    @Override
    @ExcludeClassInterceptors
    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void write(String order) {
        books.book(order);
    }
}
