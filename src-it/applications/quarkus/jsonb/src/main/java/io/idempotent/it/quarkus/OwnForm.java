// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Named;

/** Has the name of the library's {@code IdempotentForm}. The application's build fails if that name is ambiguous. */
@Named("idempotentForm")
@RequestScoped
public class OwnForm {}
