// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.lang.reflect.Type;
import java.util.ServiceLoader;

/**
 * Writes and reads results of the declared type. A stored result is data, never a type: an implementation takes the
 * type to build from its argument alone. An application replaces the default, JSON-B, by a CDI bean of this type.
 * Implementations are thread-safe.
 *
 * <p>Such a bean also gets everything else that is stored of an outcome, as {@code byte[]}: HTTP responses, and the
 * messages of replayed exceptions. The setting {@code idempotent.encryption.keys} encrypts what it has written.
 */
public interface ResultCodec {

    /**
     * The default: JSON, of what an object shows to its callers. For a codec that adds something to it, such as
     * compression.
     *
     * @return a new codec, which can be reused
     */
    static ResultCodec json() {
        return ServiceLoader.load(ResultCodec.class, ResultCodec.class.getClassLoader())
                .findFirst()
                .orElseThrow();
    }

    /**
     * Writes a result.
     *
     * @param result the result, not null
     * @param type the method's declared type
     * @return the result as bytes
     * @throws RuntimeException if it cannot be written
     */
    byte[] write(Object result, Type type);

    /**
     * Reads what {@link #write} wrote.
     *
     * @param content the bytes
     * @param type the method's declared type
     * @return the result, not null
     * @throws RuntimeException if it cannot be read as that type
     */
    Object read(byte[] content, Type type);
}
