// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import jakarta.enterprise.inject.Model;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.inject.Named;

import io.idempotent.IdempotentForm;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.environment.se.WeldContainer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class FormBeanNameTest {
    @Named("idempotentForm")
    static class OwnForm {}

    interface Stereotyped {
        @Model
        class IdempotentForm {}
    }

    static class OwnGetter {
        @Produces
        @Named
        String getIdempotentForm() {
            return "own";
        }
    }

    static class OwnField {
        @Produces
        @Named
        String idempotentForm = "own";
    }

    @Named
    static class PageWithTheForm {
        @Inject
        @Named
        IdempotentForm idempotentForm;
    }

    @ParameterizedTest
    @ValueSource(classes = {OwnForm.class, Stereotyped.IdempotentForm.class, OwnGetter.class, OwnField.class})
    void applicationsBeanOfTheSameName_retainsThatName(Class<?> own) {
        assertThat(ownerOfTheNameBeside(own)).isEqualTo(own);
    }

    @Test
    void injectionByName_isNoSecondBean() {
        assertThat(ownerOfTheNameBeside(PageWithTheForm.class)).isEqualTo(IdempotentForm.class);
    }

    private static Class<?> ownerOfTheNameBeside(Class<?> other) {
        Weld weld = new Weld()
                .disableDiscovery()
                .addBeanClasses(IdempotentForm.class, other)
                .addExtension(new FormBeanName());
        try (WeldContainer container = weld.initialize()) {
            BeanManager beans = container.getBeanManager();
            assertThat(beans.getBeans(IdempotentForm.class)).hasSize(1);
            return beans.resolve(beans.getBeans("idempotentForm")).getBeanClass();
        }
    }
}
