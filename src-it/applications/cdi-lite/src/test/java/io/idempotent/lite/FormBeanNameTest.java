// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.lite;

import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Model;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.inject.Named;

import io.idempotent.IdempotentForm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Only one bean may have the form's name, because Qute rejects even an ambiguity that ArC could resolve. */
@Tag("slow")
class FormBeanNameTest {
    private static final Map<String, String> MEMORY = Map.of("idempotent.store", "memory");

    @TempDir
    private Path folder;

    interface Stereotyped {
        @Model
        class IdempotentForm {}
    }

    @Dependent
    static class OwnGetter {
        @Produces
        @Named
        String getIdempotentForm() {
            return "own";
        }
    }

    @Dependent
    static class OwnField {
        @Produces
        @Named("idempotentForm")
        String form = "own";
    }

    @Dependent
    static class PageWithTheForm {
        @Inject
        @Named("idempotentForm")
        IdempotentForm form;
    }

    @Dependent
    static class OwnersOfAName implements UnaryOperator<String> {
        @Override
        public String apply(String name) {
            return CDI.current().getBeanContainer().getBeans(name).stream()
                    .map(bean -> bean.getBeanClass().getName())
                    .collect(Collectors.joining(", "));
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Stereotyped.IdempotentForm.class, OwnGetter.class, OwnField.class})
    void applicationsBeanOfTheSameName_isItsOnlyOwner(Class<?> own) {
        assertThat(ownersOfTheNameBeside(own)).isEqualTo(own.getName());
    }

    @Test
    void injectionByName_isNoSecondBean() {
        assertThat(ownersOfTheNameBeside(PageWithTheForm.class)).isEqualTo(IdempotentForm.class.getName());
    }

    private String ownersOfTheNameBeside(Class<?> other) {
        LiteBuild.into(folder, MEMORY, OwnersOfAName.class, other);
        try (LiteApplication application = LiteApplication.start(folder, MEMORY)) {
            return application.call(OwnersOfAName.class, "idempotentForm");
        }
    }
}
