// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.logins;

import jakarta.annotation.security.DeclareRoles;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

import io.idempotent.it.scenarios.logins.InvoiceResource;
import io.idempotent.it.scenarios.logins.OrderResource;
import org.eclipse.microprofile.auth.LoginConfig;

/** Serves the resources to users with a JWT. */
@ApplicationPath("api")
@LoginConfig(authMethod = "MP-JWT")
@DeclareRoles({OrderResource.CUSTOMER, InvoiceResource.OPERATOR})
@ApplicationScoped
public class JwtApplication extends Application {}
