// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;

/** Lets the changes of one article take turns, on all nodes. */
@ApplicationScoped
public class ArticleLock {
    @Transactional
    @Idempotent(
            name = "article-lock",
            key = "#{article}",
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            whenInProgress = WhenInProgress.WAIT)
    public void run(String article, Runnable work) {
        work.run();
    }
}
