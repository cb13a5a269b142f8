// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.idempotent.internal.support.types.ClassFile;
import io.idempotent.testing.FuzzTarget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/** Whatever a class loader returns for a class, it is read or skipped in bounded time and memory. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public class ClassFileFuzzTest extends FuzzTarget {
    private static final String NAME = Sample.class.getName();

    /** Has every kind of instruction whose length or operands the reader computes. */
    @SuppressWarnings("unused")
    static class Sample {
        private long total = 5_000_000_000L;

        int pay(int kind) {
            int wide = kind;
            wide += 1000;
            return switch (kind) {
                case 1, 2, 3 -> book(kind > 1 ? "a" : "b");
                default -> wide;
            };
        }

        int book(String order) {
            for (int i = 0; i < 3; i++) {
                total += i;
            }
            Supplier<Sample> maker = Sample::new;
            Function<Integer, Integer> own = this::pay;
            return switch (order.length()) {
                case 7 -> own.apply(1);
                case 70_000 -> maker.get().pay(2);
                default -> 0;
            };
        }
    }

    @Override
    protected List<byte[]> seeds() throws IOException {
        try (InputStream file = Sample.class.getResourceAsStream("ClassFileFuzzTest$Sample.class")) {
            return List.of(file.readAllBytes());
        }
    }

    @Override
    protected void check(byte[] input) {
        read(input).ifPresent(file -> {
            assertThat(file.superclass()).isNotNull();
            for (ClassFile.Code code : file.code()) {
                assertThat(code.method().owner()).isEqualTo(NAME);
                Stream.of(Set.of(code.method()), code.calls(), code.ownCalls(), code.superCalls())
                        .flatMap(Set::stream)
                        .forEach(signature -> assertThat(
                                        new String[] {signature.owner(), signature.name(), signature.descriptor()})
                                .doesNotContainNull());
            }
        });
    }

    private static Optional<ClassFile> read(byte[] content) {
        return ClassFile.of(NAME, new ClassLoader(null) {
            @Override
            public InputStream getResourceAsStream(String name) {
                return new ByteArrayInputStream(content);
            }
        });
    }

    @Test
    void seed_isRead() throws IOException {
        assertThat(read(seeds().get(0)).orElseThrow().code().stream().flatMap(code -> code.ownCalls().stream()))
                .extracting(ClassFile.Signature::name)
                .contains("pay", "book");
    }

    @Test
    void truncatedFile_isNeverReadInPart() throws IOException {
        byte[] whole = seeds().get(0);
        int complete = read(whole).orElseThrow().code().size();
        for (int length = 0; length < whole.length; length++) {
            read(Arrays.copyOf(whole, length))
                    .ifPresent(file -> assertThat(file.code()).hasSize(complete));
        }
    }

    @Test
    void instructionsThatDoNotAdvance_endTheReading() throws IOException {
        assertThat(read(withCode("2a" + "a70000")))
                .as("aload_0, then a goto to itself")
                .isPresent();
        assertThat(read(withCode("aa000000" + "00000000" + "00000005" + "00000000")))
                .as("tableswitch from 5 to 0")
                .isEmpty();
    }

    /** Returns a class file whose only method has the given instructions, which are in hexadecimal. */
    private static byte[] withCode(String instructions) throws IOException {
        byte[] code = HexFormat.of().parseHex(instructions);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.write(HexFormat.of().parseHex("cafebabe0000003d" + "0002" + "01"));
        out.writeUTF("Code");
        out.write(HexFormat.of().parseHex("0".repeat(20) + "0001" + "0000" + "0001" + "0001" + "0001" + "0001"));
        out.writeInt(12 + code.length);
        out.writeInt(0);
        out.writeInt(code.length);
        out.write(code);
        out.writeInt(0);
        out.writeShort(0);
        return bytes.toByteArray();
    }
}
