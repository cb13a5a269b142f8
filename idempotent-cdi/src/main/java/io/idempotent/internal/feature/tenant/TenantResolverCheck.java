// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.tenant;

import java.lang.reflect.Type;
import java.util.Optional;
import java.util.stream.Stream;

import jakarta.enterprise.inject.Any;

import io.idempotent.internal.declaration.CdiLookup;
import io.idempotent.internal.server.jpa.MultiTenantJpa;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.spi.TenantResolver;
import org.eclipse.microprofile.config.ConfigProvider;

/** Finds keys that are not bound to the tenants of an application. */
public final class TenantResolverCheck {
    private TenantResolverCheck() {}

    /**
     * Returns an error if JPA separates tenants, but the application has no {@link TenantResolver} to separate their keys.
     */
    public static Optional<Problem> ofKeys(CdiLookup server) {
        if (server.has(TenantResolver.class)) {
            return Optional.empty();
        }
        Stream<Type> beanTypes = server.container().getBeans(Object.class, Any.Literal.INSTANCE).stream()
                .flatMap(bean -> bean.getTypes().stream());
        return MultiTenantJpa.sign(
                        ConfigProvider.getConfig(),
                        beanTypes,
                        Thread.currentThread().getContextClassLoader())
                .map(sign -> new Problem(
                        Message.MULTI_TENANT_PERSISTENCE_UNIT,
                        TenantResolver.class.getName(),
                        "a persistence unit is multi-tenant (" + sign
                                + "), but the application has no bean of this type."
                                + " All tenants share their keys: if two use the same key, the second one's call does not run,"
                                + " and it gets the first one's result. Add a resolver from docs/operations/multi-tenancy.md."
                                + " It changes all keys, so deploy it when no retry is pending. If keys are unique"
                                + " across tenants, add *:262 to idempotent.suppress-checks"));
    }
}
