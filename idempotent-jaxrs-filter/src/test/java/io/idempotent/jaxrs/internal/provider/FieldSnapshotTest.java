// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.provider;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

import jakarta.inject.Provider;
import jakarta.ws.rs.core.GenericEntity;

import io.openliberty.guides.GuideEntity;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.Oid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A change is found wherever a result holds its entity. */
class FieldSnapshotTest {
    private static final class Article {
        int version = 1000;
        final List<Article> related = new ArrayList<>();
    }

    private record Page(Object content) {}

    static Stream<Function<Article, Object>> holders() {
        return Stream.of(
                article -> article,
                article -> new Page(List.of(article)),
                article -> new Object[] {Optional.of(article)},
                article -> Map.of("data", Map.entry("first", article)),
                article -> new GenericEntity<>(List.of(article), List.class),
                article -> (IntSupplier) () -> article.version);
    }

    @Test
    void snapshot_ignoresTheStateOfAServersObject() {
        Article ofServer = new Article();
        Provider<Article> service = () -> ofServer;
        FieldSnapshot snapshot = new FieldSnapshot(new Page(service));

        ofServer.version++;

        assertThat(snapshot.hasChanged()).isFalse();
    }

    @Test
    void snapshot_findsAChangeOfAnEntityInAServersPackage() {
        GuideEntity entity = new GuideEntity();
        FieldSnapshot snapshot = new FieldSnapshot(entity);

        entity.version++;

        assertThat(snapshot.hasChanged()).isTrue();
    }

    /** The module of {@code Oid} does not open its package. */
    @Test
    void snapshot_takesAnInaccessibleFieldAsChanged() throws GSSException {
        assertThat(new FieldSnapshot(new Page(new Oid("1.2"))).hasChanged()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("holders")
    void snapshot_findsAChangedFieldOrList(Function<Article, Object> holder) {
        Article article = new Article();
        article.related.add(article);
        FieldSnapshot snapshot = new FieldSnapshot(holder.apply(article));

        article.version++;
        assertThat(snapshot.hasChanged()).isTrue();
        article.version--;
        assertThat(snapshot.hasChanged()).isFalse();
        article.related.clear();
        assertThat(snapshot.hasChanged()).isTrue();
    }
}
