// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.locks.app;

import java.util.List;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;

import io.idempotent.Idempotent;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;

/** Has the methods of each {@link Caller} that is an EJB. The container begins their transactions. */
@Stateless
public class StockDesk {
    @Inject
    Stock stock;

    @Inject
    Recipes recipes;

    @Inject
    UncheckedLock unchecked;

    @Idempotent(
            name = "stock",
            key = "#{article}",
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "10s")
    public void add(String article) {
        stock.addOne(article);
    }

    public void restock(String article) {
        recipes.restock(article);
    }

    public void lockAndAddForUpdate(String article) {
        recipes.lock(article);
        stock.addOneForUpdate(article);
    }

    public void receive(String delivery, String article) {
        recipes.receive(delivery, article);
    }

    /** Follows the manual's recipe for several entities at once. */
    public void lockAndAdd(List<String> articles) {
        articles.stream().sorted().forEach(recipes::lock);
        articles.forEach(stock::addOne);
    }

    public void writeThenLock(List<String> articles) {
        stock.writeJournal(articles.get(0));
        lockAndAdd(articles);
    }

    public void readThenLock(List<String> articles) {
        stock.read(articles.get(0));
        lockAndAdd(articles);
    }

    public void readThenLockUnchecked(List<String> articles) {
        stock.read(articles.get(0));
        articles.stream().sorted().forEach(article -> unchecked.run(article, () -> {}));
        articles.forEach(stock::addOneForUpdate);
    }
}
