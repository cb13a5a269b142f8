// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import java.lang.reflect.Type;

import jakarta.enterprise.context.ApplicationScoped;

import com.google.protobuf.MessageLite;
import io.idempotent.spi.ResultCodec;

/**
 * Stores a result in protobuf's format if its declared type is a generated message, and all other results as JSON.
 *
 * <p>This bean needs no registration. A call that returns messages inside a list, a record or an {@code Optional} still
 * fails with {@code ResultNotStorableException}. A protobuf message works as a payload without a codec.
 */
@ApplicationScoped
public class ProtobufCodec implements ResultCodec {
    private final ResultCodec json = ResultCodec.json();

    @Override
    public byte[] write(Object result, Type type) {
        return isMessage(type) ? ((MessageLite) result).toByteArray() : json.write(result, type);
    }

    @Override
    public Object read(byte[] content, Type type) {
        try {
            return isMessage(type)
                    ? ((Class<?>) type).getMethod("parseFrom", byte[].class).invoke(null, content)
                    : json.read(content, type);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("A stored message cannot be parsed", failure);
        }
    }

    private static boolean isMessage(Type type) {
        return type instanceof Class<?> declared && MessageLite.class.isAssignableFrom(declared);
    }
}
