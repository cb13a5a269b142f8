// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.misc.RedisURI;

/**
 * The file of {@code idempotent.redis.config-file}. Redisson's errors quote the file, which may contain a password. So
 * this class replaces them with an {@link IllegalArgumentException} that has only a line's number and its property. It
 * reads those from the error's text, because Redisson 3 and 4 have different parsers.
 */
final class RedissonFile {
    /** Matches a position in an error of SnakeYAML, which both versions of Redisson use for the syntax. */
    private static final Pattern LINE_OF_YAML = Pattern.compile("(?m)^ in '\\w+', line (\\d{1,9}), column");

    private static final Pattern LINE_OF_JACKSON = Pattern.compile("(?m)^ at \\[Source: .*?line: (\\d{1,9}), column");

    /** Matches each property on the way to the faulty one, in an error of Redisson 4 and in one of Redisson 3. */
    private static final Pattern NAMED =
            Pattern.compile("(?<=Cannot create property=)[\\w-]+(?= for )|(?<=\\[\")[\\w-]+(?=\"])");

    /** Matches the property with which a line begins. Only such a name is reported, since any other may be a value. */
    private static final Pattern PROPERTY =
            Pattern.compile("[\\h\\uFEFF]*[\"']?([\\w-]+)[\"']?\\h*(?::(?:\\h|$)|\\uFF1A)");

    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\p{Cc}&&[^\\t\\x85]]");

    /** Matches the characters that can arise from a wrong encoding, and that YAML rejects or takes for a line's end. */
    private static final Pattern MISREAD = Pattern.compile("[\\x80-\\x9F\\u2028\\u2029\\uFFFE\\uFFFF]");

    /** Matches a message of Redisson's own checks. It has no digit, quotation mark or colon, and so quotes no value. */
    private static final Pattern PLAIN_WORDS = Pattern.compile("[A-Za-z ()'.,!]+");

    private final String yaml;
    private final List<String> lines;

    private RedissonFile(String yaml) {
        this.yaml = yaml;
        this.lines = yaml.lines().toList();
    }

    static RedissonFile read(String path) {
        try {
            return new RedissonFile(decode(Files.readAllBytes(Path.of(path))));
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(
                    "the file of idempotent.redis.config-file cannot be read: " + unreadable);
        }
    }

    /** A file that is not in UTF-8 is read as Redisson reads it: in the default charset, and with replacements. */
    private static String decode(byte[] content) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content))
                    .toString();
        } catch (CharacterCodingException otherEncoding) {
            return MISREAD.matcher(new String(content, Charset.defaultCharset()))
                    .replaceAll("\uFFFD");
        }
    }

    private Config parse() {
        Config config;
        try {
            config = Config.fromYAML(yaml);
        } catch (Exception wrong) {
            // Exception is caught because Redisson 3 declares an IOException here and Redisson 4 does not.
            throw reject(explainParsing(wrong));
        }
        if (config == null) {
            throw reject("it has no property");
        }
        return config;
    }

    /** Creates a client that connects at its first command. Creating it also checks the address and some limits. */
    RedissonClient createClient() {
        Config config = parse().setLazyInitialization(true);
        try {
            return Redisson.create(config);
        } catch (IllegalArgumentException wrong) {
            throw reject(explainCreation(wrong));
        }
    }

    private static IllegalArgumentException reject(String explanation) {
        return new IllegalArgumentException(
                "The Redisson YAML of idempotent.redis.config-file cannot be read: " + explanation);
    }

    private String explainParsing(Exception wrong) {
        Optional<Integer> control = lineNumbers()
                .filter(line -> CONTROL_CHARACTER.matcher(text(line)).find())
                .findFirst();
        if (control.isPresent()) {
            return describe(control.get()) + " has a control character; save the file as UTF-8";
        }
        String message = Objects.toString(wrong.getMessage(), "");
        List<Integer> positions = findPositions(message);
        if (positions.isEmpty()) {
            return wrong.getClass().getSimpleName();
        }
        int last = Collections.max(positions);
        if (message.startsWith("while ")) {
            // A faulty token begins at the first position. In other errors, the enclosing block begins there.
            return describe(message.startsWith("while scanning") ? positions.get(0) : last)
                    + " is not valid YAML; check its indentation, colon and quotes, and use only plain spaces";
        }
        List<String> named =
                NAMED.matcher(message).results().map(MatchResult::group).toList();
        return describe(findLastLineOf(named, last).orElse(last))
                + " has a name or a value that this version of Redisson does not accept";
    }

    private static List<Integer> findPositions(String message) {
        Pattern position = LINE_OF_YAML.matcher(message).find() ? LINE_OF_YAML : LINE_OF_JACKSON;
        return position.matcher(message)
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .toList();
    }

    private String explainCreation(IllegalArgumentException wrong) {
        if (Stream.of(wrong.getStackTrace())
                .anyMatch(call -> call.getClassName().equals(RedisURI.class.getName()))) {
            return findLastLineOf(List.of("address", "masterAddress"), lines.size())
                            .map(this::describe)
                            .orElse("the address")
                    + " must be redis://host:port, with its user and password percent-encoded";
        }
        String message = Objects.toString(wrong.getMessage(), "");
        Optional<String> place =
                findLastLineOf(List.of(message.split("\\W+", -1)), lines.size()).map(this::describe);
        return place.map(known -> known + ": ").orElse("")
                + (PLAIN_WORDS.matcher(message).matches() ? message : "Redisson does not accept a value");
    }

    /** Finds where one of the properties is set. A parser reports the position of a value, which can be in a later line. */
    private Optional<Integer> findLastLineOf(List<String> properties, int upTo) {
        return lineNumbers()
                .filter(line -> line <= upTo
                        && findProperty(line).filter(properties::contains).isPresent())
                .max(Integer::compare);
    }

    private String describe(int line) {
        return "line " + line
                + findProperty(line).map(name -> " (" + name + ")").orElse("");
    }

    private Optional<String> findProperty(int line) {
        Matcher property = PROPERTY.matcher(text(line));
        return property.lookingAt() ? Optional.of(property.group(1)) : Optional.empty();
    }

    private Stream<Integer> lineNumbers() {
        return IntStream.rangeClosed(1, lines.size()).boxed();
    }

    private String text(int line) {
        return line >= 1 && line <= lines.size() ? lines.get(line - 1) : "";
    }
}
