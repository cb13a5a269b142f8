// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.hidden.xml;

import jakarta.xml.bind.annotation.XmlRootElement;

/** Has neither a method nor an annotated field, so nothing in this class shows that its salary can be hidden. */
@XmlRootElement
public class Contract {
    public String salary;
}
