// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.types;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

import io.idempotent.Idempotent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class ClassOutlineTest {
    private final ClassOutline.Reader reader = new ClassOutline.Reader();

    /** Has constants that take two places, before the annotation's name. */
    static class Sample extends Thread {
        static final long LIMIT = 5_000_000_000L;
        static final double RATE = 0.19;

        ClassFile used;

        @Idempotent(key = "#{order}")
        void pay(String order) {}
    }

    private static byte[] bytesOf(Class<?> type) throws IOException {
        try (InputStream file = type.getResourceAsStream('/' + type.getName().replace('.', '/') + ".class")) {
            return file.readAllBytes();
        }
    }

    private Optional<ClassOutline> read(byte[] file) throws IOException {
        return reader.read(new ByteArrayInputStream(file));
    }

    /** The constants of {@code Character.UnicodeScript} and {@code ClassFile} need several reads. */
    @ParameterizedTest
    @ValueSource(
            classes = {Sample.class, Idempotent.class, Object.class, Character.UnicodeScript.class, ClassFile.class})
    void outline_agreesWithReflection(Class<?> type) throws IOException {
        Class<?> parent = type.isAnnotation() ? Object.class : type.getSuperclass();

        assertThat(read(bytesOf(type)).orElseThrow())
                .extracting(ClassOutline::name, ClassOutline::superclass, ClassOutline::isAnnotation)
                .containsExactly(type.getName(), parent == null ? "" : parent.getName(), type.isAnnotation());
    }

    @Test
    void annotationsAndFields_areNamed_butNotTheJdk() throws IOException {
        assertThat(read(bytesOf(Sample.class)).orElseThrow().named())
                .contains(Idempotent.class.getName(), ClassFile.class.getName())
                .doesNotContain(String.class.getName());
    }

    @Test
    void nameOutsideAscii_isRead_afterConstantsThatExceedTheBuffer() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.write(HexFormat.of().parseHex("cafebabe0000003d" + "0005"));
        for (String text : List.of("x".repeat(60_000), "y".repeat(60_000), "shop/订单𠮷")) {
            out.writeByte(1);
            out.writeUTF(text);
        }
        out.write(HexFormat.of().parseHex("070003" + "0021" + "0004" + "0000"));

        assertThat(read(bytes.toByteArray())).map(ClassOutline::name).contains("shop.订单𠮷");
    }

    /** The reader's buffer still has the whole file, and none of that may count for a later one. */
    @Test
    void truncatedFile_isSkippedOrReadWhole_andADamagedOneThrowsNothing() throws IOException {
        byte[] whole = bytesOf(Sample.class);
        Optional<ClassOutline> outline = read(whole);

        assertThat(read(Arrays.copyOf(whole, 100))).isEmpty();
        for (int position = 0; position < whole.length; position++) {
            assertThat(read(Arrays.copyOf(whole, position))).isIn(Optional.empty(), outline);
            byte[] damaged = whole.clone();
            damaged[position] ^= (byte) 0xff;
            assertThat(read(damaged)).isNotNull();
        }
        assertThat(read(whole)).isEqualTo(outline);
    }
}
