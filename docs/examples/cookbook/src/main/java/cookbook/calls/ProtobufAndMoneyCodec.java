// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import javax.money.MonetaryAmount;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;

import com.google.protobuf.MessageLite;
import io.idempotent.spi.ResultCodec;
import org.javamoney.moneta.Money;

/**
 * Stores protobuf messages and monetary amounts if they are the declared result type, and all other results as JSON.
 * Amounts are replayed as Moneta's {@code Money}, so another implementation is rejected.
 *
 * <p>A codec serves the whole application. <b>Remove {@code @Alternative} when you copy this class.</b> It keeps the
 * codec out of the cookbook's other tests.
 */
@Alternative
@ApplicationScoped
public class ProtobufAndMoneyCodec implements ResultCodec {
    private final ResultCodec json = ResultCodec.json();

    @Override
    public byte[] write(Object result, Type type) {
        if (isSubtype(type, MessageLite.class)) {
            return ((MessageLite) result).toByteArray();
        }
        if (isSubtype(type, MonetaryAmount.class)) {
            return writeAmount((MonetaryAmount) result);
        }
        return json.write(result, type);
    }

    @Override
    public Object read(byte[] content, Type type) {
        if (isSubtype(type, MessageLite.class)) {
            return readMessage(content, (Class<?>) type);
        }
        if (isSubtype(type, MonetaryAmount.class)) {
            return readAmount(content);
        }
        return json.read(content, type);
    }

    private static boolean isSubtype(Type declared, Class<?> family) {
        return declared instanceof Class<?> type && family.isAssignableFrom(type);
    }

    private static Object readMessage(byte[] content, Class<?> type) {
        try {
            return type.getMethod("parseFrom", byte[].class).invoke(null, (Object) content);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("A stored message cannot be parsed", failure);
        }
    }

    private static byte[] writeAmount(MonetaryAmount amount) {
        BigDecimal number = amount.getNumber().numberValueExact(BigDecimal.class);
        return (amount.getCurrency().getCurrencyCode() + " " + number).getBytes(StandardCharsets.UTF_8);
    }

    private static MonetaryAmount readAmount(byte[] content) {
        String[] parts = new String(content, StandardCharsets.UTF_8).split(" ", 2);
        return Money.of(new BigDecimal(parts[1]), parts[0]);
    }
}
