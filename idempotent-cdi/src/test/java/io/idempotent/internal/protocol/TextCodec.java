// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;

import io.idempotent.spi.ResultCodec;

/** Stores strings as results. One special string cannot be written, and another cannot be read. */
public final class TextCodec implements ResultCodec {
    public static final String UNWRITABLE = "unwritable";
    public static final String UNREADABLE = "unreadable";
    public static final String UNLINKED = "unlinked";
    public static final String BOTTOMLESS = "bottomless";

    @Override
    public byte[] write(Object result, Type type) {
        if (result instanceof byte[] bytes) {
            return bytes;
        }
        if (result.equals(UNWRITABLE)) {
            throw new IllegalArgumentException("cannot write " + result);
        }
        if (result.equals(UNLINKED)) {
            throw new NoClassDefFoundError("Missing");
        }
        return result.toString().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Object read(byte[] content, Type type) {
        if (type == byte[].class) {
            return content;
        }
        String text = new String(content, StandardCharsets.UTF_8);
        if (text.equals(UNREADABLE)) {
            throw new IllegalArgumentException("no");
        }
        if (text.equals(BOTTOMLESS)) {
            throw new StackOverflowError();
        }
        return text;
    }
}
