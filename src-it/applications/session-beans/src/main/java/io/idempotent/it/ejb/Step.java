// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

/** A part of a program, which gets the number of its order. */
public interface Step {
    void run(String order) throws Exception;
}
