// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.helidon.logins;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

import org.eclipse.microprofile.auth.LoginConfig;

/** Serves the resources to users with a JWT. */
@ApplicationPath("bearer/api")
@LoginConfig(authMethod = "MP-JWT")
@ApplicationScoped
public class JwtApplication extends Application {}
