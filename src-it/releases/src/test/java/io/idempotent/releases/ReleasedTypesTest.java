// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.releases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

import io.idempotent.testing.Release;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A program that was compiled against the last release compiles and links against today's jars. */
@Tag("smoke")
class ReleasedTypesTest {
    private static final Path MODULE = Release.project().resolve("src-it/releases");

    @TempDir
    private Path scratch;

    /** The test also writes today's listing, which replaces the released one at the next release. */
    @Test
    void publicTypes_haveNoBreak() throws IOException {
        Api released = Api.parse(Files.readString(MODULE.resolve("api.txt")));
        Api current = Api.of(
                CurrentJars.CDI,
                CurrentJars.TEST_KIT,
                CurrentJars.JUNIT,
                CurrentJars.OUTBOX,
                CurrentJars.QUARKUS,
                CurrentJars.JAXRS);
        Files.writeString(MODULE.resolve("target/api.txt"), current.text());

        assertThat(released.members()).hasSizeGreaterThan(100);
        assertThat(released.breaksIn(current)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            class Api { public static class Part {} }    | class Api {}                                        | Api$Part
            class Api { protected void pay() {} }        | class Api {}                                        | pay()
            class Api { public int sum() { return 0; } } | class Api { public long sum() { return 0; } }       | int sum()
            class Api { public void pay() {} }           | class Api { public void pay() throws Exception {} } | pay()
            class Api {}                                 | final class Api {}                                  | class shop.Api
            interface Api {}                             | interface Api { void pay(); }                       | without a body
            record Api(int a) {}                         | record Api(int a, int b) {}                         | Api(int)
            enum Api { A, B }                            | enum Api { A }                                      | Api B
            @interface Api {}                            | @interface Api { int a(); }                         | without a body
            """)
    void comparison_findsABreak(String released, String current, String change) throws IOException {
        assertThat(compile(released).breaksIn(compile(current)))
                .singleElement()
                .asString()
                .contains(change);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            interface Api {}             | interface Api { default void pay() {} }
            record Api(int a) {}         | record Api(int a, int b) { public Api(int a) { this(a, 0); } }
            class Api { void pay() {} }  | class Api {}
            class Api { class Part {} }  | class Api { public interface Other { void pay(); } }
            """)
    void comparison_acceptsAdditions_andIgnoresWhatIsHidden(String released, String current) throws IOException {
        Api stored = Api.parse(compile(released).text());

        assertThat(stored.members()).hasSize(1);
        assertThat(stored.breaksIn(compile(current))).isEmpty();
    }

    private Api compile(String type) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "api");
        Path source = Files.writeString(folder.resolve("Api.java"), "package shop; public " + type);
        Path jar = folder.resolve("api.jar");
        run("javac", "-proc:none", "-cp", folder.toString(), "-d", folder.toString(), source.toString());
        run("jar", "--create", "--file", jar.toString(), "-C", folder.toString(), "shop");
        return Api.of(jar);
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
