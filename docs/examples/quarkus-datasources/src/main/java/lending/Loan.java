// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package lending;

public record Loan(String id, String isbn, String reader) {}
