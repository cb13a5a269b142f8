// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.w3c.dom.Element;

/**
 * A module of the project that becomes a WAR. Its {@code WEB-INF} is not on a test's class path, so it is read from the
 * sources.
 *
 * @param classes the folder of its compiled classes
 * @param webInf the folder of its descriptors
 */
record WebModule(Path classes, Path webInf) {
    private static final List<Path> CLASS_FOLDERS =
            List.of(Path.of("target/classes"), Path.of("build/classes/java/main"));
    private static final List<String> WEB_FOLDERS = List.of("src/main/webapp", "WebContent", "web");

    static Stream<WebModule> findAll() {
        return ProjectClasses.folders()
                .flatMap(classes -> CLASS_FOLDERS.stream()
                        .filter(classes::endsWith)
                        .map(suffix -> classes.resolve("../".repeat(suffix.getNameCount()))
                                .normalize())
                        .flatMap(module -> WEB_FOLDERS.stream().map(web -> module.resolve(web + "/WEB-INF")))
                        .filter(Files::isDirectory)
                        .map(webInf -> new WebModule(classes, webInf)));
    }

    Optional<Element> read(String descriptor) {
        return Optional.of(webInf.resolve(descriptor))
                .filter(Files::exists)
                .flatMap(file -> XmlFiles.parse(ProjectClasses.toUrl(file.toUri())));
    }
}
