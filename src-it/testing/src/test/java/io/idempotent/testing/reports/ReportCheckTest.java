// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing.reports;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.idempotent.testing.Jars;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks made-up reports of this class itself. */
class ReportCheckTest {
    private static final String TYPE = ReportCheckTest.class.getName();

    @TempDir
    Path directory;

    @Test
    void testWithoutAReport_isNamed() throws Exception {
        assertThat(unreported(List.of())).contains("No report: " + TYPE);
        assertThat(unreported(reportOfOneTest("")))
                .containsExactly("No report: " + TYPE + "#testWithoutAReport_isNamed");
    }

    @Test
    void skip_needsItsClassAndReasonListed() throws Exception {
        List<Report> reports = reportOfOneTest("<skipped message='there is no JDK'/>");

        assertThat(ReportCheck.unlistedSkips(reports, List.of("# comment", "OtherTest|ReportCheckTest: no JDK")))
                .isEmpty();
        assertThat(ReportCheck.unlistedSkips(reports, List.of("OtherTest: no JDK", "ReportCheckTest: no EJBs")))
                .containsExactly("Unlisted skip: " + TYPE + "#skip_needsItsClassAndReasonListed: there is no JDK");
    }

    private List<Report> reportOfOneTest(String result) throws Exception {
        Files.writeString(directory.resolve("TEST-one.xml"), """
                <testsuite name="%s" time="1">
                  <testcase classname="%<s[1]" name="skip_needsItsClassAndReasonListed(int)[2]">%s</testcase>
                </testsuite>""".formatted(TYPE, result));
        return Report.below(directory);
    }

    private static List<String> unreported(List<Report> reports) throws Exception {
        Path classes = Jars.jarOf(ReportCheckTest.class);
        return ReportCheck.unreported(reports, classes).stream()
                .filter(problem -> problem.contains(TYPE))
                .toList();
    }
}
