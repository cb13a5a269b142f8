// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.types;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class CollectionViewsTest {
    private static final class Lazy extends AbstractList<String> {
        @Override
        public String get(int index) {
            throw new AssertionError("The list was loaded");
        }

        @Override
        public int size() {
            throw new AssertionError("The list was loaded");
        }
    }

    @Test
    void nestedViews_showTheirList_withoutLoadingIt() {
        Lazy lazy = new Lazy();
        Object view = Collections.unmodifiableCollection(
                Collections.synchronizedList(Collections.checkedList(lazy, String.class)));

        assertThat(CollectionViews.findBacking(view).orElseThrow() == lazy).isTrue();
    }

    @Test
    void collectionsOfTheJdk_hideNothing() {
        assertThat(CollectionViews.findBacking(Collections.unmodifiableList(new ArrayList<>(List.of("a")))))
                .isEmpty();
        assertThat(CollectionViews.findBacking(Collections.unmodifiableList(List.of("a"))))
                .isEmpty();
        assertThat(CollectionViews.findBacking(Collections.singletonList(new Lazy())))
                .isEmpty();
    }
}
