// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.releases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.idempotent.testing.Release;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The examples and the applications for Quarkus and Helidon cannot inherit the root's versions, so they have copies. */
class VersionsTest {
    private static final Path ROOT = Release.project();
    private static final Pattern ARTIFACT = Pattern.compile(
            "(?:<groupId>([^<]+)</groupId>\\s*)?<artifactId>([^<]+)</artifactId>\\s*(?:<!--[^>]*-->\\s*)?<version>([^<]+)<");

    /** These have several versions on purpose. */
    private static final Set<String> SEVERAL = Set.of(
            // WildFly has Jakarta EE 10, and its Preview an older Hibernate.
            "jakarta.platform:jakarta.jakartaee-api",
            "org.hibernate.orm:hibernate-processor",
            // The tests run on MicroProfile OpenAPI 3 and 4.
            "io.smallrye:smallrye-open-api-core",
            // Helidon and Quarkus determine these in their applications.
            "org.glassfish.jersey.media:jersey-media-json-binding",
            "org.apache.kafka:kafka_2.13");

    @Test
    void eachLibraryAndPlugin_hasOneVersion() throws IOException {
        Map<String, Set<String>> versions = new TreeMap<>();
        for (Path pom : listPoms()) {
            for (var found : ARTIFACT.matcher(Files.readString(pom)).results().toList()) {
                String group = Optional.ofNullable(found.group(1)).orElse("org.apache.maven.plugins");
                versions.computeIfAbsent(group + ":" + found.group(2), _ -> new TreeSet<>())
                        .add(resolve(found.group(3), pom));
            }
        }
        versions.keySet().removeIf(artifact -> artifact.startsWith("io.idempotent:"));
        assertThat(versions).containsKey("org.redisson:redisson");

        versions.values().removeIf(found -> found.size() == 1);

        assertThat(versions.keySet()).as("%s", versions).containsExactlyInAnyOrderElementsOf(SEVERAL);
    }

    private static List<Path> listPoms() throws IOException {
        List<Path> poms = new ArrayList<>();
        try (Stream<Path> files = Files.walk(ROOT, 5)) {
            files.filter(file -> file.endsWith("pom.xml"))
                    .filter(file -> !ROOT.relativize(file).toString().contains("target"))
                    .forEach(poms::add);
        }
        return poms;
    }

    /** Looks a property up in the POM, and then in those of the folders above it. */
    private static String resolve(String version, Path pom) throws IOException {
        if (!version.startsWith("${")) {
            return version;
        }
        Pattern property =
                Pattern.compile("<" + Pattern.quote(version.substring(2, version.indexOf('}'))) + ">([^<]+)<");
        for (Path folder = pom.getParent(); folder.startsWith(ROOT); folder = folder.getParent()) {
            Path candidate = folder.resolve("pom.xml");
            var found = property.matcher(Files.exists(candidate) ? Files.readString(candidate) : "");
            if (found.find()) {
                return found.group(1);
            }
        }
        return version;
    }
}
