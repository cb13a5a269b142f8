// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing.reports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** The report of one test class. Its cases are counted, because Surefire's own sums leave out runs of parameterized classes. */
record Report(String type, List<Case> cases) {
    private static final int MAX_DEPTH = 6;

    /** One run of a test method. Its result is {@code passed}, {@code failure}, {@code error} or {@code skipped}. */
    record Case(String type, String method, String result, String reason) {
        String name() {
            return type + "#" + method;
        }
    }

    /** The reports below a directory. */
    static List<Report> below(Path directory) throws IOException {
        try (Stream<Path> files = Files.find(
                directory,
                MAX_DEPTH,
                (file, attributes) -> file.getFileName().toString().matches("TEST-.*\\.xml"))) {
            return files.map(Report::read).toList();
        }
    }

    private static Report read(Path file) {
        try {
            Element suite = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile())
                    .getDocumentElement();
            return new Report(
                    suite.getAttribute("name"),
                    elements(suite, "testcase")
                            .map(test -> testCase(suite, test))
                            .toList());
        } catch (IOException | ParserConfigurationException | SAXException unreadable) {
            throw new IllegalStateException(file + " is no report", unreadable);
        }
    }

    private static Case testCase(Element suite, Element test) {
        // ArchUnit leaves the package out.
        String reported = test.getAttribute("classname");
        String type = (reported.contains(".") ? reported : suite.getAttribute("name")).replaceAll("\\[\\d+]", "");
        String method = test.getAttribute("name").replaceFirst("(?s)\\W.*", "");
        return Stream.of("failure", "error", "skipped")
                .flatMap(result -> elements(test, result))
                .map(result -> new Case(
                        type, method, result.getTagName(), result.getAttribute("message") + result.getTextContent()))
                .findFirst()
                .orElse(new Case(type, method, "passed", ""));
    }

    private static Stream<Element> elements(Element parent, String name) {
        NodeList found = parent.getElementsByTagName(name);
        return IntStream.range(0, found.getLength()).mapToObj(index -> (Element) found.item(index));
    }
}
