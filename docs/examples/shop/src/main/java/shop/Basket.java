// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.Serializable;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import jakarta.enterprise.context.SessionScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/** The articles that a customer has chosen and not yet ordered. */
@Named
@SessionScoped
public class Basket implements Serializable {
    private static final long serialVersionUID = 1L;

    record Taken(List<String> articles, List<String> basket) {}

    @Inject
    @SuppressWarnings("serial") // The container's events are serializable.
    Event<Taken> taken;

    private final CopyOnWriteArrayList<String> articles = new CopyOnWriteArrayList<>();

    public void add(String article) {
        articles.add(article);
    }

    public List<String> getArticles() {
        return List.copyOf(articles);
    }

    /** Empties the basket at once, so that another tab cannot order it too. Call this in the order's transaction. */
    public synchronized List<String> take() {
        List<String> all = List.copyOf(articles);
        all.forEach(articles::remove);
        taken.fire(new Taken(all, articles));
        return all;
    }

    /** This observer is static, because a timeout can roll back on a thread that has no session. */
    static void putBack(@Observes(during = TransactionPhase.AFTER_FAILURE) Taken failed) {
        failed.basket().addAll(failed.articles());
    }
}
