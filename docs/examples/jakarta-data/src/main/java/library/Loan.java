// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package library;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.validation.constraints.NotBlank;

@Entity
public class Loan {
    @Id
    @GeneratedValue
    Long id;

    @NotBlank
    String isbn;

    protected Loan() {}

    Loan(String isbn) {
        this.isbn = isbn;
    }
}
