// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.added;

import java.security.Principal;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Default;
import jakarta.inject.Inject;

import io.idempotent.Reconciles;

/** Offers the {@link Extensions} and the principal as a dependent bean. */
@Dependent
@Alternative
@Priority(5000)
@Default
@Reconciles("remote-charge")
public class DependentExtensions implements Extensions, Principal {
    @Inject
    ExtendedResource.User user;

    @Override
    public String getName() {
        return user.getName();
    }

    @PostConstruct
    void created() {
        LIVE.incrementAndGet();
    }

    @PreDestroy
    void destroyed() {
        LIVE.decrementAndGet();
    }
}
