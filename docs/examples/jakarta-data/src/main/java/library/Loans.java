// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package library;

import jakarta.data.repository.Insert;
import jakarta.data.repository.Query;
import jakarta.data.repository.Repository;

@Repository
public interface Loans {
    @Insert
    void add(Loan loan);

    @Query("SELECT COUNT(*) FROM Loan")
    long count();
}
