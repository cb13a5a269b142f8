// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing.remedies;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A module's {@code remedies.txt}: for each message a wrong program, and for each remedy the edits that it asks for.
 *
 * <pre>
 * == 107 a final method cannot be intercepted      the number, and words of the message
 * public final void pay(String order) { ran(); }   the wrong program; see {@link Program}
 * -&gt; remove 'final'                                a remedy, in the words of the message
 * final void =&gt; void                               replaces text
 * + ! runs 3                                       appends a line
 * </pre>
 *
 * <p>{@code see Class#method} stands for a program or for edits that need more than source and settings. Lines before the first message
 * belong to every program, and lines that start with {@code #} and a space are comments.
 *
 * @param messages the messages in the order of the file
 */
public record Catalog(List<Message> messages) {
    private static final String SEE = "see ";
    private static final String REPLACE = " =>";

    /**
     * One message.
     *
     * @param number its number
     * @param words a part of its text
     * @param wrong the program that causes it
     * @param remedies what it tells the user to do
     */
    public record Message(String number, String words, Proof wrong, List<Remedy> remedies) {}

    /**
     * One remedy.
     *
     * @param words a part of the message's text
     * @param fixed the program after the change
     */
    public record Remedy(String words, Proof fixed) {}

    /** What shows a message or its absence. */
    public sealed interface Proof permits Program, OtherTest {}

    /**
     * A test that sets up what a program cannot.
     *
     * @param className the simple name of its class
     * @param method its method
     */
    public record OtherTest(String className, String method) implements Proof {}

    /** Reads the file of a module. */
    public static Catalog of(Path module) {
        String text;
        try {
            text = Files.readAllLines(module.resolve("src/test/resources/remedies.txt")).stream()
                    .filter(line -> !line.startsWith("# ") && !line.isBlank())
                    .collect(Collectors.joining("\n", "", "\n"));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        List<String> sections = split(text, "== ");
        List<Message> messages = new ArrayList<>();
        for (int i = 1; i < sections.size(); i++) {
            messages.add(message(sections.get(0), sections.get(i), i));
        }
        return new Catalog(List.copyOf(messages));
    }

    private static Message message(String common, String section, int index) {
        List<String> parts = split(section, "-> ");
        String[] title = firstLine(parts.get(0)).split(" ", 2);
        String wrong = rest(parts.get(0));
        String prefix = "m" + title[0] + "x" + index;
        List<Remedy> remedies = new ArrayList<>();
        for (int i = 1; i < parts.size(); i++) {
            String name = prefix + ".fixed" + i;
            String edits = rest(parts.get(i));
            remedies.add(new Remedy(
                    firstLine(parts.get(i)),
                    otherTest(edits).orElseGet(() -> new Program(name, common, edited(wrong, edits)))));
        }
        Proof proof = otherTest(wrong).orElseGet(() -> new Program(prefix + ".wrong", common, wrong));
        return new Message(title[0], title[1], proof, List.copyOf(remedies));
    }

    private static Optional<Proof> otherTest(String text) {
        return Optional.of(text.strip())
                .filter(line -> line.startsWith(SEE))
                .map(line -> line.substring(SEE.length()).split("#", 2))
                .map(names -> new OtherTest(names[0], names[1]));
    }

    private static String edited(String program, String edits) {
        String text = program;
        for (String edit : edits.lines().toList()) {
            if (edit.startsWith("+ ")) {
                text += edit.substring(2) + "\n";
                continue;
            }
            String[] sides = edit.split(REPLACE, 2);
            if (sides.length < 2 || !text.contains(sides[0])) {
                throw new AssertionError("The edit '" + edit + "' does not apply to:\n" + text);
            }
            text = text.replace(sides[0], sides[1].strip());
        }
        return text;
    }

    private static List<String> split(String text, String marker) {
        return List.of(text.split("(?m)^" + Pattern.quote(marker), -1));
    }

    private static String firstLine(String text) {
        return text.substring(0, text.indexOf('\n'));
    }

    private static String rest(String text) {
        return text.substring(text.indexOf('\n') + 1);
    }
}
