// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

/** A business interface that two beans have. */
public interface Journal {
    void write(String order) throws Exception;
}
