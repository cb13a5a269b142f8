// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.idempotent.internal.support.settings.Problem;
import org.yaml.snakeyaml.constructor.ConstructorException;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.scanner.ScannerException;

/** Explains an error of Redisson's YAML parser by its position and property. It never uses the error's text, which quotes the file. */
final class YamlErrors {
    /** Matches a line that begins with a property, as in {@code timeout: 3s}. Any other word may be a part of a value. */
    private static final Pattern PROPERTY = Pattern.compile(" *[\"']?([A-Za-z][\\w-]*)[\"']? *:(?: .*)?");

    private YamlErrors() {}

    static String explain(Exception wrong, String yaml) {
        if (Problem.causes(wrong).anyMatch(ReaderException.class::isInstance)) {
            return "it has a control character, as in the encoding UTF-16; save it as plain text in UTF-8";
        }
        String place = findInnermost(wrong)
                .flatMap(error -> describePlace(error, yaml))
                .orElse("it");
        return place + " is not valid YAML, or has a name or a value that this version of Redisson does not accept;"
                + " check its spelling, indentation, colon and quotes, and use only plain spaces";
    }

    /** The innermost error has the faulty property, and the outer ones have the sections around it. */
    private static Optional<MarkedYAMLException> findInnermost(Exception wrong) {
        return Problem.causes(wrong)
                .filter(MarkedYAMLException.class::isInstance)
                .map(MarkedYAMLException.class::cast)
                .reduce((outer, inner) -> inner);
    }

    /** After an error in the syntax, a line may be the rest of a password, so no property is named then. */
    private static Optional<String> describePlace(MarkedYAMLException error, String yaml) {
        return findStart(error).map(Mark::getLine).map(index -> {
            Optional<String> property =
                    error instanceof ConstructorException ? findProperty(yaml, index) : Optional.empty();
            return "line " + (index + 1)
                    + property.map(name -> " ('" + name + "')").orElse("");
        });
    }

    private static Optional<String> findProperty(String yaml, int line) {
        return yaml.lines()
                .skip(line)
                .findFirst()
                .map(PROPERTY::matcher)
                .filter(Matcher::matches)
                .map(found -> found.group(1));
    }

    /** The scanner notices an unfinished token only in a later line, and has the token's start as its context. */
    private static Optional<Mark> findStart(MarkedYAMLException error) {
        return Optional.ofNullable(error.getContextMark())
                .filter(start -> error instanceof ScannerException)
                .or(() -> Optional.ofNullable(error.getProblemMark()));
    }
}
