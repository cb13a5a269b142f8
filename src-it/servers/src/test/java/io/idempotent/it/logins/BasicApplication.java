// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.logins;

import jakarta.annotation.security.DeclareRoles;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.security.enterprise.authentication.mechanism.http.BasicAuthenticationMechanismDefinition;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

import io.idempotent.it.scenarios.logins.InvoiceResource;
import io.idempotent.it.scenarios.logins.OrderResource;

/** Serves the resources to users with a password. */
@ApplicationPath("api")
@BasicAuthenticationMechanismDefinition(realmName = "shop")
@DeclareRoles({OrderResource.CUSTOMER, InvoiceResource.OPERATOR})
@ApplicationScoped
public class BasicApplication extends Application {}
