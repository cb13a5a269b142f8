// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.internal.store.doubt.ReconciliationDecision;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.internal.store.sql.statement.Text;
import io.idempotent.internal.store.sql.statement.TextEncoding;
import io.idempotent.spi.Reservation;

/**
 * The value of the column {@code verdict_note}, which has one line for each decision about a call:
 *
 * <pre>
 *   to be asked about again, says ben: the bank is looking for it
 *   earlier: did not happen, says anna: not in the report
 *   unknown: the report of today is not there yet
 * </pre>
 *
 * <p>The operators' lines come first, with the newest at the top. Those about an earlier attempt begin with
 * {@code earlier: }. The reconciler's latest verdict comes last, and is known by its label. A note that is too long loses
 * its end, so a verdict never displaces what an operator has written. Releases before 3.0 wrote one such line.
 */
public record VerdictNote(List<String> lines) {
    public static final VerdictNote NONE = new VerdictNote(List.of());

    private static final String EARLIER = "earlier: ";

    /** Reads the note from a row that has its column. */
    public static VerdictNote read(ResultSet row) throws SQLException {
        String column = row.getString("verdict_note");
        return column == null ? NONE : parse(TextEncoding.decode(column));
    }

    private static VerdictNote parse(String text) {
        return new VerdictNote(text.lines().filter(line -> !isCutLabel(line)).toList());
    }

    /** Returns whether the column has ended within a line's label. Such a rest would pass for an operator's line. */
    private static boolean isCutLabel(String line) {
        return EARLIER.startsWith(line)
                || ReconciliationDecision.LABELS.stream().anyMatch(label -> label.startsWith(line));
    }

    private static boolean isReconcilers(String line) {
        return ReconciliationDecision.LABELS.stream().anyMatch(line::startsWith);
    }

    private Stream<String> operatorsLines() {
        return lines.stream().filter(line -> !isReconcilers(line));
    }

    /** Returns this note with a further decision, which replaces only the reconciler's previous verdict. */
    public VerdictNote with(String decision) {
        // This replaces line breaks, so that a reason cannot pose as another decision.
        String line = Row.text(decision, Row.VERDICT_LENGTH).value();
        Stream<String> all = isReconcilers(line)
                ? Stream.concat(operatorsLines(), Stream.of(line))
                : Stream.concat(Stream.of(line), operatorsLines());
        return new VerdictNote(all.toList());
    }

    VerdictNote forNextAttempt() {
        return new VerdictNote(operatorsLines()
                .map(line -> line.startsWith(EARLIER) ? line : EARLIER + line)
                .toList());
    }

    /** Returns whether an operator or the reconciler has decided anything about the row's last attempt. */
    public boolean concernsLastAttempt() {
        return lines.stream().anyMatch(line -> !line.startsWith(EARLIER));
    }

    /** Returns the lines as one string, or empty if there are none. */
    public Optional<String> text() {
        return lines.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", lines));
    }

    /** Returns this note as the parameter <code>:note</code>. */
    public Parameters parameter() {
        return Parameters.of("note", text().map(all -> new Text(all, Row.VERDICT_LENGTH)));
    }

    /** Copies this note into the row that an attempt has just inserted in place of a deleted one. An empty note sends nothing. */
    public void copyTo(Session session, Reservation inserted) throws SQLException {
        if (!lines.isEmpty()) {
            session.update(SqlStatement.COPY_NOTE, parameter().and(Row.parameters(inserted.hold())));
        }
    }
}
