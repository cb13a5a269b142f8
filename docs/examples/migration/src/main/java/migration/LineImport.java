// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.idempotent.Idempotent;

/**
 * Imports each line of a file once, however often the job runs.
 *
 * <p>Each line has its own transaction, so a bad line does not undo the good ones. A second import of the corrected
 * file adds only the line that was skipped. The file and the id alone identify a line, so the payload is empty.
 */
@ApplicationScoped
public class LineImport {
    public record Line(String file, int id, boolean isBad) {}

    @Inject
    Journal journal;

    @Transactional(value = TxType.REQUIRES_NEW, rollbackOn = Exception.class)
    @Idempotent(
            name = "import-line",
            key = {"#{line.file}", "#{line.id}"},
            payload = {})
    public void importLine(Line line) throws BadLineException {
        store(line);
    }

    /** This method joins the chunk's transaction, so a bad line rolls back the good lines before it. */
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(
            name = "import-harmed",
            key = {"#{line.file}", "#{line.id}"},
            payload = {})
    public void harmed(Line line) throws BadLineException {
        store(line);
    }

    private void store(Line line) throws BadLineException {
        journal.add(line.file(), String.valueOf(line.id()));
        if (line.isBad()) {
            throw new BadLineException();
        }
    }
}
