// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/** Holds an entity whose salary is hidden by an adapter that only its package names. */
@XmlJavaTypeAdapters(@XmlJavaTypeAdapter(value = XmlPayslips.Masking.class, type = String.class))
package io.idempotent.it.hidden.xml;

import jakarta.xml.bind.annotation.adapters.XmlJavaTypeAdapter;
import jakarta.xml.bind.annotation.adapters.XmlJavaTypeAdapters;

import io.idempotent.it.hidden.XmlPayslips;
