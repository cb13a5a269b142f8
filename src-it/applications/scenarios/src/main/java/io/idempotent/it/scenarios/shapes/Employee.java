// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.shapes;

/** An entity with a field that no client may see. */
public class Employee {
    public String name = "Ann \u00c5";
    public String salary = "SECRET";
}
