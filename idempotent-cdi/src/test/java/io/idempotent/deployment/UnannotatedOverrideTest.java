// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import jakarta.annotation.Priority;
import jakarta.ejb.Stateless;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Vetoed;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** An override does not inherit the annotation, so each duplicate would commit its transaction. */
class UnannotatedOverrideTest {
    @Vetoed
    static class Desk {
        @Transactional
        @Idempotent(key = "#{order}")
        void pay(String order) {}
    }

    @ApplicationScoped
    static class OnTheMethod extends Desk {
        @Override
        @Transactional
        void pay(String order) {}
    }

    @ApplicationScoped
    @Transactional
    static class OnTheClass extends Desk {
        @Override
        void pay(String order) {}
    }

    @Stateless
    @ApplicationScoped
    static class Ejb extends Desk {
        @Override
        void pay(String order) {}
    }

    @Alternative
    @Priority(1)
    @ApplicationScoped
    static class Mock extends Desk {
        @Override
        @Transactional
        void pay(String order) {}
    }

    @ParameterizedTest
    @ValueSource(classes = {OnTheMethod.class, OnTheClass.class, Ejb.class})
    void transactionalOverride_failsTheDeployment(Class<?> bean) {
        assertThat(Refusal.of(Refusal.MEMORY, bean)).singleElement().asString().contains("116", "annotate it too");
    }

    @Test
    void alternative_onlyWarns() {
        assertThat(Refusal.warnings(Refusal.MEMORY, Mock.class)).anyMatch(text -> text.contains("116"));
    }
}
