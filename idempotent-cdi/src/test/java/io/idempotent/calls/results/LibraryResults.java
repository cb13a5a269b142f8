// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.results;

import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import javax.money.MonetaryAmount;

import jakarta.enterprise.context.ApplicationScoped;

import com.google.protobuf.MessageLite;
import io.idempotent.spi.ResultCodec;
import org.javamoney.moneta.Money;

/**
 * Stores protobuf messages and monetary amounts if they are the declared result type, and all other results as JSON. Amounts are
 * replayed as Moneta's {@code Money}, so another implementation is rejected.
 */
@ApplicationScoped
class LibraryResults implements ResultCodec {
    private final ResultCodec json = ResultCodec.json();

    @Override
    public byte[] write(Object result, Type type) {
        if (is(type, MessageLite.class)) {
            return ((MessageLite) result).toByteArray();
        }
        if (is(type, MonetaryAmount.class)) {
            MonetaryAmount amount = (MonetaryAmount) result;
            String text = amount.getCurrency().getCurrencyCode() + " "
                    + amount.getNumber().numberValueExact(BigDecimal.class);
            return text.getBytes(StandardCharsets.UTF_8);
        }
        return json.write(result, type);
    }

    @Override
    public Object read(byte[] content, Type type) {
        if (is(type, MessageLite.class)) {
            try {
                return ((Class<?>) type).getMethod("parseFrom", byte[].class).invoke(null, (Object) content);
            } catch (ReflectiveOperationException failure) {
                throw new IllegalStateException("A stored message cannot be parsed", failure);
            }
        }
        if (is(type, MonetaryAmount.class)) {
            String[] parts = new String(content, StandardCharsets.UTF_8).split(" ", 2);
            return Money.of(new BigDecimal(parts[1]), parts[0]);
        }
        return json.read(content, type);
    }

    private static boolean is(Type declared, Class<?> family) {
        return declared instanceof Class<?> type && family.isAssignableFrom(type);
    }
}
