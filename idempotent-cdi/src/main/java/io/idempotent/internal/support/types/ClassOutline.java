// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.types;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UTFDataFormatException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A summary of a class file, without its members.
 *
 * @param named the types of the class's annotations, fields and variables, except those in the JDK's {@code java}
 *     packages
 */
public record ClassOutline(String name, String superclass, boolean isAnnotation, List<String> named) {
    /**
     * Reads the outlines of many class files, one after the other. Startup does that for every class of an application
     * and of its dependencies, so this reader does as little as it can. It stops after the constants, because
     * decompressing a file is most of the cost. It reuses its buffers, and decodes only the constants that the outline
     * has. Names follow chapter 4 of the Java Virtual Machine Specification. Not thread-safe.
     */
    @NotThreadSafe
    public static final class Reader {
        private static final int TEXT = 1;
        private static final int LONG = 5;
        private static final int DOUBLE = 6;
        private static final int ANNOTATION = 0x2000;

        /** The position of the first constant, which follows the magic number, the version and the count. */
        private static final int FIRST_CONSTANT = 10;

        /** A low estimate of a constant's average size, so that few bytes are decompressed in vain. */
        private static final int BYTES_PER_CONSTANT = 10;

        private static final int SMALLEST_READ = 128;
        private static final byte[] OF_JDK = "Ljava/".getBytes(StandardCharsets.US_ASCII);

        private final int[] positions = new int[1 << Short.SIZE];
        private byte[] bytes = new byte[1 << Short.SIZE];
        private InputStream file = InputStream.nullInputStream();
        private int filled;
        private int constantsLeft;

        /**
         * Reads the start of a class file. Returns empty if that is damaged; no server could load such a class either.
         *
         * @throws IOException if the stream fails
         */
        public Optional<ClassOutline> read(InputStream classFile) throws IOException {
            file = classFile;
            filled = 0;
            constantsLeft = 0;
            try {
                return Optional.of(readOutline());
            } catch (IndexOutOfBoundsException | IllegalArgumentException | UTFDataFormatException damaged) {
                return Optional.empty();
            }
        }

        private ClassOutline readOutline() throws IOException {
            fillTo(FIRST_CONSTANT);
            int count = number(FIRST_CONSTANT - 2);
            List<String> named = new ArrayList<>();
            int position = FIRST_CONSTANT;
            for (int index = 1; index < count; index++) {
                constantsLeft = count - index;
                positions[index] = position;
                int end = readConstant(position);
                int tag = bytes[position];
                if (tag == TEXT && isWantedDescriptor(position + 3, end)) {
                    named.add(decode(position + 4, end - 1));
                } else if (tag == LONG || tag == DOUBLE) {
                    index++;
                }
                position = end;
            }
            fillTo(position + 6);
            int parent = number(position + 4);
            return new ClassOutline(
                    className(number(position + 2), count),
                    parent == 0 ? "" : className(parent, count),
                    (number(position) & ANNOTATION) != 0,
                    List.copyOf(named));
        }

        /** Reads the constant at the position into the buffer, and returns its end. */
        private int readConstant(int position) throws IOException {
            fillTo(position + 3);
            int size = switch (bytes[position]) {
                case TEXT -> 3 + number(position + 1);
                case 7, 8, 16, 19, 20 -> 3;
                case 15 -> 4;
                case 3, 4, 9, 10, 11, 12, 17, 18 -> 5;
                case LONG, DOUBLE -> 9;
                default -> throw new IllegalArgumentException("Unknown constant");
            };
            fillTo(position + size);
            return position + size;
        }

        /** Returns whether a text names a class, as {@code Lshop/Order;} does, without type arguments at its end. */
        private boolean isWantedDescriptor(int start, int end) {
            return end - start > 2
                    && bytes[start] == 'L'
                    && bytes[end - 1] == ';'
                    && bytes[end - 2] != '>'
                    && !Arrays.equals(bytes, start, Math.min(end, start + OF_JDK.length), OF_JDK, 0, OF_JDK.length);
        }

        private String className(int index, int count) throws IOException {
            int text = positionOf(number(positionOf(index, count) + 1), count);
            if (bytes[text] != TEXT) {
                throw new IllegalArgumentException("A class has no name");
            }
            return decode(text + 3, text + 3 + number(text + 1));
        }

        private int positionOf(int index, int count) {
            return positions[Objects.checkIndex(index, count)];
        }

        /** Returns the name of a class, with dots between its packages. */
        private String decode(int start, int end) throws IOException {
            String name = new String(bytes, start, end - start, StandardCharsets.UTF_8);
            return (name.indexOf('\uFFFD') < 0 ? name : decodeModified(start, end)).replace('/', '.');
        }

        /** A class file has its own encoding for the characters that take four bytes in UTF-8. */
        private String decodeModified(int start, int end) throws IOException {
            byte[] withLength = ByteBuffer.allocate(2 + end - start)
                    .putShort((short) (end - start))
                    .put(bytes, start, end - start)
                    .array();
            return new DataInputStream(new ByteArrayInputStream(withLength)).readUTF();
        }

        private int number(int position) {
            return ((bytes[position] & 0xff) << Byte.SIZE) | (bytes[position + 1] & 0xff);
        }

        private void fillTo(int end) throws IOException {
            if (end > filled) {
                readMore(end);
            }
        }

        private void readMore(int end) throws IOException {
            int wanted = end + Math.max(SMALLEST_READ, constantsLeft * BYTES_PER_CONSTANT);
            if (wanted > bytes.length) {
                bytes = Arrays.copyOf(bytes, 2 * wanted);
            }
            filled += file.readNBytes(bytes, filled, wanted - filled);
            if (filled < end) {
                throw new IllegalArgumentException("The file ends too early");
            }
        }
    }
}
