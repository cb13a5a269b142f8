// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.results;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import io.idempotent.AlreadySucceededException;
import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.ResultNotStorableException;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.StoreKind;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A duplicate gets what the first caller got, or is rejected: never nulls, and never what was meant for one caller. */
@ParameterizedClass
@EnumSource(StoreKind.class)
@Tag("slow")
class ResultKindsTest {
    @Parameter
    StoreKind store;

    private static String any() {
        return UUID.randomUUID().toString();
    }

    @Test
    void everyKind_comesBackAsItWas() throws Exception {
        try (StoreKind.Deployed deployed = store.deploy(ResultKinds.Right.class, Ledger.class)) {
            ResultKinds.Right bean = deployed.bean(ResultKinds.Right.class);
            List<Method> methods = Arrays.stream(ResultKinds.Right.class.getDeclaredMethods())
                    .filter(method -> Modifier.isPublic(method.getModifiers()))
                    .toList();
            assertThat(methods).hasSizeGreaterThan(9);
            for (Method method : methods) {
                String order = any();
                Object first = method.invoke(bean, order);
                Object again = method.invoke(bean, order);

                assertThat(again)
                        .as(method.getName())
                        .isNotSameAs(first)
                        .usingRecursiveComparison()
                        .isEqualTo(first);
                if (first instanceof Iterable<?> || first instanceof Map<?, ?>) {
                    assertThat(again).as("order").hasToString(first.toString());
                }
                assertThat(deployed.rows(order)).isOne();
            }
        }
    }

    @Test
    void lossyResult_isRejectedAndRolledBack_orGoneIfTheEffectRemains() throws Exception {
        try (StoreKind.Deployed deployed = store.deploy(ResultKinds.Wrong.class, Ledger.class)) {
            ResultKinds.Wrong bean = deployed.bean(ResultKinds.Wrong.class);
            String order = any();
            assertThatExceptionOfType(ResultNotStorableException.class).isThrownBy(() -> bean.subclass(order));
            assertThatExceptionOfType(ResultNotStorableException.class).isThrownBy(() -> bean.inside(order));
            assertThat(deployed.rows(order)).isZero();

            assertThat(bean.subclassOutside(order)).isInstanceOf(ResultKinds.Half.class);
            assertThatExceptionOfType(IdempotencyException.class)
                    .isThrownBy(() -> bean.subclassOutside(order))
                    .hasFieldOrPropertyWithValue("refusal", Refusal.ANSWER_GONE);
            assertThat(deployed.rows(order)).isOne();
        }
    }

    @Test
    void whatNoDuplicateGets_mayBeAnything_andIsNotStored() throws Exception {
        try (StoreKind.Deployed deployed = store.deploy(ResultKinds.Never.class, Ledger.class)) {
            ResultKinds.Never bean = deployed.bean(ResultKinds.Never.class);
            String order = any();
            assertThat(bean.secret(order)).isEqualTo("TOPSECRET");
            assertThatExceptionOfType(AlreadySucceededException.class).isThrownBy(() -> bean.secret(order));
            assertThat(bean.large(order)).hasSize(3_000_000);
            assertThat(bean.anything(order).call()).isEqualTo(order);
            assertThat(bean.anything(order).call()).isEqualTo(order);
            assertThat(deployed.rows(order)).isEqualTo(4);

            if (store.isDurable()) {
                assertThat(deployed.application()
                                .number("SELECT COUNT(*) FROM idempotency_reservation"
                                        + " WHERE LOCATE('TOPSECRET', UTF8TOSTRING(result)) > 0"))
                        .isZero();
            }
            deployed.redis().ifPresent(ResultKindsTest::hasNoSecret);
        }
    }

    private static void hasNoSecret(RedisProcess redis) {
        for (String key : redis.keys("*")) {
            assertThat(String.join("", redis.command("GET", key))).doesNotContain("TOPSECRET");
        }
    }
}
