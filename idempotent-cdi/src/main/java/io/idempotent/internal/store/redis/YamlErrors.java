// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.util.Optional;

import io.idempotent.internal.support.settings.Problem;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.scanner.ScannerException;

/** Explains an error of Redisson's YAML parser by its position. It never uses the error's text, which quotes the file. */
final class YamlErrors {
    private YamlErrors() {}

    static String explain(Exception wrong) {
        if (Problem.causes(wrong).anyMatch(ReaderException.class::isInstance)) {
            return "it has a control character, as in the encoding UTF-16; save it as plain text in UTF-8";
        }
        String place = findLine(wrong).map(line -> "line " + line).orElse("it");
        return place + " is not valid YAML, or has a name or a value that this version of Redisson does not accept;"
                + " check its spelling, indentation, colon and quotes, and use only plain spaces";
    }

    /** The innermost error has the faulty property, and the outer ones have the sections around it. */
    private static Optional<Integer> findLine(Exception wrong) {
        return Problem.causes(wrong)
                .filter(MarkedYAMLException.class::isInstance)
                .map(MarkedYAMLException.class::cast)
                .reduce((outer, inner) -> inner)
                .flatMap(YamlErrors::findStart)
                .map(mark -> mark.getLine() + 1);
    }

    /** The scanner notices an unfinished token only in a later line, and has the token's start as its context. */
    private static Optional<Mark> findStart(MarkedYAMLException error) {
        return Optional.ofNullable(error.getContextMark())
                .filter(start -> error instanceof ScannerException)
                .or(() -> Optional.ofNullable(error.getProblemMark()));
    }
}
