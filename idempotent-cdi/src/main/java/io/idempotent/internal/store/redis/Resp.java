// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.util.ArrayList;
import java.util.List;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.CorruptedFrameException;
import org.jspecify.annotations.Nullable;

/**
 * Writes commands and parses replies in the subset of RESP, the Redis wire protocol, that {@link SharedConnection}
 * needs. The parser rejects any malformed input, because skipping bytes could give the next reply to the wrong caller.
 */
final class Resp {
    /** The value that {@link #read} returns if only a part of a reply has arrived. */
    static final Object INCOMPLETE = new Object();

    /**
     * The value that {@link #read} returns for an error reply. The error's text is dropped, because the command is
     * retried through Redisson whatever the reason.
     */
    static final Object ERROR = new Object();

    private static final int CRLF = ('\r' << Byte.SIZE) | '\n';
    private static final int LONGEST_LINE = 64 * 1024;

    /**
     * The maximum nesting depth of lists in a reply, which prevents a stack overflow. No script returns nested lists.
     */
    private static final int DEEPEST_LIST = 8;

    private Resp() {}

    /** Writes a complete Redis command. Its name and each argument must be a byte array or an ASCII string. */
    static void write(ByteBuf out, Object... command) {
        begin(out, command.length);
        for (Object word : command) {
            if (word instanceof byte[] bytes) {
                word(out, bytes);
            } else {
                word(out, (String) word);
            }
        }
    }

    /** Writes the header of a Redis command. {@code words} counts the command's name and its arguments. */
    static void begin(ByteBuf out, int words) {
        writeLength(out, '*', words);
    }

    static void word(ByteBuf out, byte[] word) {
        writeLength(out, '$', word.length);
        end(out.writeBytes(word));
    }

    static void word(ByteBuf out, String ascii) {
        writeLength(out, '$', ascii.length());
        ByteBufUtil.writeAscii(out, ascii);
        end(out);
    }

    private static void writeLength(ByteBuf out, char type, int length) {
        writeDigits(out.writeByte(type), length);
        end(out);
    }

    private static void writeDigits(ByteBuf out, int number) {
        if (number >= 10) {
            writeDigits(out, number / 10);
        }
        out.writeByte('0' + number % 10);
    }

    private static void end(ByteBuf out) {
        out.writeShort(CRLF);
    }

    /**
     * Reads the next reply, and returns a number, a byte array, a list, null for nil, or {@link #ERROR}. If the reply
     * has not fully arrived, it returns {@link #INCOMPLETE} and consumes no bytes.
     *
     * @throws CorruptedFrameException if the bytes are not a valid reply
     */
    static @Nullable Object read(ByteBuf in) {
        int begin = in.readerIndex();
        Object reply = readNext(in, 0);
        if (reply == INCOMPLETE) {
            in.readerIndex(begin);
        }
        return reply;
    }

    private static @Nullable Object readNext(ByteBuf in, int depth) {
        int end = in.indexOf(in.readerIndex(), in.writerIndex(), (byte) '\n');
        if (end < 0) {
            require(in.readableBytes() < LONGEST_LINE);
            return INCOMPLETE;
        }
        byte type = in.readByte();
        return switch (type) {
            case ':' -> readNumber(in, end);
            case '$' -> readBulkString(in, readNumber(in, end));
            case '*' -> readList(in, readNumber(in, end), depth + 1);
            case '+' -> readText(in, end);
            case '-' -> {
                readText(in, end);
                yield ERROR;
            }
            case '_' -> {
                require(readText(in, end).length == 0);
                yield null;
            }
            default -> throw new CorruptedFrameException("Not a Redis reply");
        };
    }

    private static byte[] readText(ByteBuf in, int end) {
        require(end > in.readerIndex());
        byte[] text = new byte[end - in.readerIndex() - 1];
        in.readBytes(text);
        requireEnd(in);
        return text;
    }

    private static long readNumber(ByteBuf in, int end) {
        boolean negative = in.getByte(in.readerIndex()) == '-';
        int digits = end - 1 - in.readerIndex() - (negative ? 1 : 0);
        require(digits > 0 && digits < 19);
        in.skipBytes(negative ? 1 : 0);
        long number = 0;
        for (int i = 0; i < digits; i++) {
            int digit = in.readByte() - '0';
            require(digit >= 0 && digit <= 9);
            number = 10 * number + digit;
        }
        requireEnd(in);
        return negative ? -number : number;
    }

    private static byte[] readBytes(ByteBuf in, int length) {
        byte[] bytes = new byte[length];
        in.readBytes(bytes);
        requireEnd(in);
        return bytes;
    }

    private static @Nullable Object readBulkString(ByteBuf in, long length) {
        require(length >= -1 && length <= Integer.MAX_VALUE - 2);
        if (length < 0) {
            return null;
        }
        return in.readableBytes() < length + 2 ? INCOMPLETE : readBytes(in, (int) length);
    }

    private static @Nullable Object readList(ByteBuf in, long size, int depth) {
        require(size >= -1 && size <= Integer.MAX_VALUE && depth <= DEEPEST_LIST);
        if (size < 0) {
            return null;
        }
        List<@Nullable Object> parts = new ArrayList<>();
        while (parts.size() < size) {
            Object part = readNext(in, depth);
            if (part == INCOMPLETE) {
                return INCOMPLETE;
            }
            parts.add(part);
        }
        return parts;
    }

    private static void requireEnd(ByteBuf in) {
        require(in.readShort() == CRLF);
    }

    private static void require(boolean fits) {
        if (!fits) {
            throw new CorruptedFrameException("Not a Redis reply");
        }
    }
}
