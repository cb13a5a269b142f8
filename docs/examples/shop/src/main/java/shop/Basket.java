// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.Serializable;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import jakarta.enterprise.context.SessionScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Named;

/** The articles that a customer has chosen and not yet ordered. */
@Named
@SessionScoped
public class Basket implements Serializable {
    private static final long serialVersionUID = 1L;

    public record Ordered(List<String> articles) {}

    private final CopyOnWriteArrayList<String> articles = new CopyOnWriteArrayList<>();

    public void add(String article) {
        articles.add(article);
    }

    public List<String> getArticles() {
        return List.copyOf(articles);
    }

    /** Only an order that has run and committed empties the basket. A replay fires no event. */
    void empty(@Observes(during = TransactionPhase.AFTER_SUCCESS) Ordered order) {
        order.articles().forEach(articles::remove);
    }
}
