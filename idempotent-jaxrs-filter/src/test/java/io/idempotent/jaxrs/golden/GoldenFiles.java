// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.golden;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.spi.JsonProvider;

/** The directory of the golden records. Its data files have one JSON object a line. */
final class GoldenFiles {
    static final Path ROOT = Path.of(System.getProperty("basedir", "."), "src", "test", "golden");
    static final JsonProvider JSON = JsonProvider.provider();

    private GoldenFiles() {}

    /** The names of all directories of records. */
    static List<String> releases() throws IOException {
        try (Stream<Path> files = Files.list(ROOT)) {
            return files.filter(file -> Files.isDirectory(file.resolve("redis")))
                    .map(file -> file.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    /** The settings that only this release's records were written with. */
    static Map<String, String> settings(String release) throws IOException {
        Path file = ROOT.resolve(release).resolve("settings.properties");
        Properties properties = new Properties();
        if (Files.exists(file)) {
            try (Reader reader = Files.newBufferedReader(file)) {
                properties.load(reader);
            }
        }
        Map<String, String> settings = new HashMap<>();
        properties.stringPropertyNames().forEach(name -> settings.put(name, properties.getProperty(name)));
        return settings;
    }

    /** Returns the directories of sources that this release's application has beside {@code application}. */
    static List<String> additions(String release) throws IOException {
        String names = settings(release).get("shop.additions");
        return names == null ? List.of() : List.of(names.split(",", -1));
    }

    static List<JsonObject> read(Path file) throws IOException {
        return Files.readAllLines(file).stream().map(GoldenFiles::parse).toList();
    }

    static JsonObject parse(String json) {
        try (JsonReader reader = JSON.createReader(new StringReader(json))) {
            return reader.readObject();
        }
    }

    static void write(Path file, List<JsonObject> objects) throws IOException {
        Files.write(file, objects.stream().map(JsonObject::toString).toList());
    }
}
