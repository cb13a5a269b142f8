// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.helidon.logins;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Serves the resources to users with a password. The settings have the login, because it needs Helidon's classes. */
@ApplicationPath("basic/api")
@ApplicationScoped
public class BasicApplication extends Application {}
