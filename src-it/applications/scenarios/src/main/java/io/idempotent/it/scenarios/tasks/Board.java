// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks;

import java.util.ArrayList;
import java.util.List;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import jakarta.persistence.Table;
import jakarta.xml.bind.annotation.XmlRootElement;

/** An entity with a lazy list. The application changes only the cards, and leaves it to JPA to load that list. */
@Entity
@Table(name = "board")
@XmlRootElement
public class Board {
    @Id
    private long id;

    @OneToMany
    @JoinColumn(name = "board", insertable = false, updatable = false)
    @OrderBy("id")
    private List<Card> cards = new ArrayList<>();

    /** Names the ways in which a request changes a board's cards. */
    public enum Edit {
        PERSIST,
        REMOVE,
        /** A native statement adds the card, so that the flush has nothing to write. */
        NATIVE_INSERT
    }

    public long getId() {
        return id;
    }

    public void setId(long id) {
        this.id = id;
    }

    public List<Card> getCards() {
        return cards;
    }

    public void setCards(List<Card> cards) {
        this.cards = cards;
    }
}
