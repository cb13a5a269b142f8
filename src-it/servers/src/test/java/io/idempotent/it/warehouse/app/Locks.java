// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;

/** Has the methods that decide whether their work runs. The records of prices and shelves are purged during a run. */
@ApplicationScoped
public class Locks {
    /** This is the manual's {@code ArticleLock}. */
    @Transactional
    @Idempotent(
            name = "article-lock",
            key = "#{article}",
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "10s")
    public void onArticle(String article, Runnable work) {
        work.run();
    }

    /** The edition for the default isolation level replaces the transaction type here and in {@link #onShelf}. */
    @Transactional(Transactional.TxType.REQUIRED)
    @Idempotent(
            name = "price-lock",
            key = "#{price}",
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            whenInProgress = WhenInProgress.SKIP,
            retention = "2s")
    public void onPrice(String price, Runnable work) {
        work.run();
    }

    @Transactional(Transactional.TxType.REQUIRED)
    @Idempotent(name = "shelf-lock", key = "#{shelf}", whenSucceeded = WhenSucceeded.RUN_AGAIN, retention = "2s")
    public void onShelf(String shelf, Runnable work) {
        work.run();
    }

    @Transactional
    @Idempotent(name = "job", key = "#{job}", period = "1d")
    public void onceADay(String job, Runnable work) {
        work.run();
    }
}
