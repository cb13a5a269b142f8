// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.declarations;

import java.util.Map;

import jakarta.enterprise.util.Nonbinding;

import io.idempotent.Idempotent;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Wherever the annotation is, it applies. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BindingPlacesTest {
    private Application application;

    @BeforeAll
    void start() {
        application = Application.start(
                Map.of("idempotent.store", "memory"),
                BindingPlaces.OnMethod.class,
                BindingPlaces.OnClass.class,
                BindingPlaces.OnStereotype.class,
                BindingPlaces.OnOtherBinding.class,
                BindingPlaces.OnSuperclass.class,
                BindingPlaces.WithEveryMember.class);
    }

    @AfterAll
    void stop() {
        application.close();
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                BindingPlaces.OnMethod.class,
                BindingPlaces.OnClass.class,
                BindingPlaces.OnStereotype.class,
                BindingPlaces.OnOtherBinding.class,
                BindingPlaces.OnSuperclass.class,
                BindingPlaces.WithEveryMember.class
            })
    void annotation_appliesFromEveryPlace(Class<? extends BindingPlaces.Place> place) {
        BindingPlaces.Place bean = application.bean(place);

        assertThat(bean.run("1")).isEqualTo(1);
        assertThat(bean.run("1")).isEqualTo(1);
        assertThat(bean.run("2")).isEqualTo(2);
    }

    /** A member that bound would keep the interceptors from every method that sets it. */
    @Test
    void noAttribute_binds() {
        assertThat(Idempotent.class.getDeclaredMethods())
                .allSatisfy(member ->
                        assertThat(member.isAnnotationPresent(Nonbinding.class)).isTrue());
    }
}
