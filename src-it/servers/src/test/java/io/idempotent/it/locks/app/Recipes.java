// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.locks.app;

/** Leads to the cookbook's classes, which are compiled only when a test packs the application. */
public interface Recipes {
    /** Calls {@code ArticleLock.run} without any work. */
    void lock(String article);

    /** Calls {@code Articles.restock}. */
    void restock(String article);

    /** Calls {@code GoodsReceipts.receive}. */
    void receive(String delivery, String article);
}
