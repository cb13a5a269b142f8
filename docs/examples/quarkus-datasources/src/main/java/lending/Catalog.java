// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package lending;

import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.idempotent.IdempotencyDatasource;
import io.idempotent.Idempotent;

/** Reads and writes the datasource "books". */
@ApplicationScoped
public class Catalog {
    @Inject
    @Named("books")
    DataSource books;

    @Transactional(TxType.NOT_SUPPORTED)
    public int holds(String isbn) {
        return Sql.count(books, "SELECT COUNT(*) FROM hold WHERE isbn = ?", isbn);
    }

    @Transactional(TxType.REQUIRES_NEW)
    @Idempotent(name = "hold-book", key = "#{key}", payload = "#{isbn}")
    @IdempotencyDatasource("books")
    public void hold(String key, String isbn) {
        Sql.update(books, "INSERT INTO hold VALUES (?)", isbn);
    }
}
