// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.module;

import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.spi.TenantResolver;

/** Without it, two tenants with one key would get one response. */
@ApplicationScoped
public class Tenants implements TenantResolver {
    @Override
    public Optional<String> tenant() {
        return Optional.of("tenant");
    }
}
