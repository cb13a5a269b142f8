// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.releases;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.idempotent.testing.Page;
import io.idempotent.testing.Release;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** The jars are compiled against Jakarta EE 11. WildFly 39, Open Liberty, Quarkus and Helidon have only EE 10. */
@Tag("smoke")
class Ee10LinkageTest {
    private static final Path EE_10 =
            Release.project().resolve("src-it/releases/target/dependency/jakarta.jakartaee-api.jar");
    private static final Map<String, ClassModel> PLATFORM = new HashMap<>();

    @BeforeAll
    static void readPlatform() throws IOException {
        PLATFORM.putAll(
                readFolder(FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base")));
        PLATFORM.putAll(readJar(EE_10));
    }

    @Test
    void jarsThatRunInServers_link() throws IOException {
        Map<String, ClassModel> classes = new HashMap<>();
        for (Path jar : List.of(CurrentJars.CDI, CurrentJars.JAXRS, CurrentJars.TEST_KIT)) {
            classes.putAll(readJar(jar));
        }

        assertThat(classes).hasSizeGreaterThan(1_000);
        assertThat(findMissing(classes)).isEmpty();
    }

    @Test
    void useOfEe11_isFound(@TempDir Path folder) throws IOException {
        Page.compile(folder, List.of(Files.writeString(folder.resolve("Newer.java"), """
                class Newer {
                    jakarta.enterprise.invoke.Invoker<?, ?> invoker;
                    interface Context extends jakarta.interceptor.InvocationContext {}
                    Object bindings(Context call) { return call.getInterceptorBindings(); }
                    Object target(Context call) { return call.getTarget(); }
                }
                """)));

        assertThat(findMissing(readFolder(folder)))
                .containsExactlyInAnyOrder(
                        "Newer needs jakarta/enterprise/invoke/Invoker",
                        "Newer needs Newer$Context.getInterceptorBindings()Ljava/util/Set;");
    }

    private static List<String> findMissing(Map<String, ClassModel> classes) {
        Map<String, ClassModel> all = new HashMap<>(PLATFORM);
        all.putAll(classes);
        OlderApi api = new OlderApi(all);
        return classes.entrySet().stream()
                .flatMap(user ->
                        api.findMissing(user.getValue()).stream().map(missing -> user.getKey() + " needs " + missing))
                .toList();
    }

    private static Map<String, ClassModel> readJar(Path jar) throws IOException {
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
            return readFolder(files.getPath("/"));
        }
    }

    private static Map<String, ClassModel> readFolder(Path root) throws IOException {
        Map<String, ClassModel> classes = new HashMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file :
                    files.filter(any -> any.toString().endsWith(".class")).toList()) {
                ClassModel type = ClassFile.of().parse(file);
                classes.put(type.thisClass().asInternalName(), type);
            }
        }
        return classes;
    }
}
