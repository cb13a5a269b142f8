// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * What readers of a page paste: its Java files, which are compiled into a folder, its settings, its SQL, and its commands
 * with the lines that they must print.
 */
public final class Page {
    private static final Pattern BLOCK = Pattern.compile("^```(\\w+)\\n(.*?)^```$", Pattern.MULTILINE | Pattern.DOTALL);
    private static final Pattern TYPE = Pattern.compile(
            "^(?:public |abstract |final )*(?:class|record|interface|enum|@interface) (\\w+)", Pattern.MULTILINE);
    private static final String PACKAGE = "shop";
    private static final String END_OF_COMMAND = "--- end of command";

    private final Path file;
    private final String text;
    private final Set<String> types;

    private Page(Path file, String text, Set<String> types) {
        this.file = file;
        this.text = text;
        this.types = types;
    }

    /** Reads a page of the documentation; of its Java only some types, if any are named. */
    public static Page of(String name, String... types) throws IOException {
        Path file = repository().resolve("docs").resolve(name);
        return new Page(file, Files.readString(file), Set.of(types));
    }

    /** A class in {@code docs/snippets}, which readers copy whole. */
    public static Page snippet(String type) throws IOException {
        Page source = of("snippets/" + type + ".java");
        return new Page(source.file, "```java\n" + source.text + "```", Set.of());
    }

    /** A class that a page leaves to its readers. */
    public static Page ofJava(String source) {
        return new Page(Path.of(PACKAGE), "```java\n" + source + "```", Set.of());
    }

    /** Returns a page that has only these settings, for example to override those of an earlier page. */
    public static Page ofSettings(String lines) {
        return new Page(Path.of(PACKAGE), "```properties\n" + lines + "\n```", Set.of());
    }

    /** Java files that pages show only in excerpts, as if a page showed them whole. The folder is relative to the repository. */
    public static Page ofSources(String folder, String... types) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String type : types) {
            String java = source(folder + "/" + type + ".java");
            String inPagesPackage = java.replaceFirst("(?m)^package .*;$", "package " + PACKAGE + ";");
            text.append("```java\n").append(inPagesPackage).append("```\n");
        }
        return new Page(Path.of(folder), text.toString(), Set.of(types));
    }

    /** Reads a file of the repository. */
    public static String source(String file) throws IOException {
        return Files.readString(repository().resolve(file));
    }

    private static Path repository() {
        Path folder = Path.of(System.getProperty("basedir", ".")).toAbsolutePath();
        while (!Files.isDirectory(folder.resolve(".mvn"))) {
            folder = folder.getParent();
        }
        return folder;
    }

    /** What stands on the page in one language. */
    public List<String> blocks(String language) {
        return BLOCK.matcher(text)
                .results()
                .filter(block -> block.group(1).equals(language))
                .map(block -> block.group(2))
                .toList();
    }

    /** The settings that the page names. */
    public Map<String, String> settings() throws IOException {
        Properties read = new Properties();
        for (String block : blocks("properties")) {
            read.load(new StringReader(block));
        }
        Map<String, String> settings = new HashMap<>();
        read.stringPropertyNames().forEach(name -> settings.put(name, read.getProperty(name)));
        return settings;
    }

    /** The Java files of some pages, compiled, as an application that sees what the tests see. */
    public static Application compiled(Path folder, Page... pages) throws Exception {
        List<Path> sources = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (Page page : pages) {
            for (String block : page.blocks("java")) {
                Matcher type = TYPE.matcher(block);
                boolean file = type.find();
                if (!page.types.isEmpty() && !(file && page.types.contains(type.group(1)))) {
                    continue;
                }
                if (!file) {
                    throw new AssertionError(page.file + " has Java that is no file:\n" + block);
                }
                Path source = folder.resolve(PACKAGE).resolve(type.group(1) + ".java");
                Files.createDirectories(source.getParent());
                // As the ledger's comment says: some servers inject a datasource, and so do these tests.
                String injected = block.replaceAll("@Resource\\(lookup = \"java:comp/.*", "@jakarta.inject.Inject");
                Files.writeString(source, injected, StandardCharsets.UTF_8);
                sources.add(source);
                names.add(PACKAGE + "." + type.group(1));
            }
        }
        compile(folder, sources);
        Path beans = Files.createDirectories(folder.resolve("META-INF")).resolve("beans.xml");
        Files.writeString(beans, "<beans bean-discovery-mode=\"annotated\" version=\"4.0\"/>");
        ClassLoader tests = Thread.currentThread().getContextClassLoader();
        return new Application(new URLClassLoader(new URL[] {folder.toUri().toURL()}, tests), names);
    }

    /** Compiles sources against the class path of the tests, so that every supported server can load them. */
    public static void compile(Path folder, List<Path> sources) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter complaints = new StringWriter();
        List<String> options = List.of(
                "--release=" + Jdk.OLDEST_SUPPORTED,
                "-parameters",
                "-proc:none",
                "-d",
                folder.toString(),
                "-cp",
                System.getProperty("java.class.path"));
        boolean fine = compiler.getTask(
                        complaints,
                        null,
                        null,
                        options,
                        null,
                        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)
                                .getJavaFileObjectsFromPaths(sources))
                .call();
        if (!fine) {
            throw new AssertionError("The examples do not compile:\n" + complaints);
        }
    }

    /**
     * What was made of the pages' Java.
     *
     * @param loader sees it
     * @param names its types
     */
    public record Application(ClassLoader loader, List<String> names) {

        /** All types, nested ones, too. */
        public Class<?>[] types() throws ClassNotFoundException {
            List<Class<?>> types = new ArrayList<>();
            for (String name : names) {
                Class<?> type = type(name.substring(name.indexOf('.') + 1));
                types.add(type);
                types.addAll(Arrays.asList(type.getDeclaredClasses()));
            }
            return types.toArray(Class<?>[]::new);
        }

        public Class<?> type(String name) throws ClassNotFoundException {
            return Class.forName(PACKAGE + "." + name, false, loader);
        }
    }

    /**
     * Types the page's commands into a shell, block by block, and compares what they print with what the page shows: every
     * line that stands there must come.
     */
    public void play(UnaryOperator<String> address) throws Exception {
        for (String block : blocks("console")) {
            play(Stream.of(block.split("\\n", -1)).toList(), address);
        }
    }

    private void play(List<String> lines, UnaryOperator<String> address) throws Exception {
        StringBuilder script = new StringBuilder();
        List<List<String>> expected = new ArrayList<>();
        for (String line : lines) {
            if (line.startsWith("$ ")) {
                script.append(address.apply(line.substring(2))).append("\necho; echo '" + END_OF_COMMAND + "'\n");
                expected.add(new ArrayList<>());
            } else if (!line.isBlank()) {
                expected.get(expected.size() - 1).add(line);
            }
        }
        String[] printed = shell(script.toString()).split(Pattern.quote(END_OF_COMMAND), -1);
        for (int i = 0; i < expected.size(); i++) {
            List<String> output =
                    Stream.of(printed[i].split("\\R", -1)).map(String::strip).toList();
            for (String line : expected.get(i)) {
                if (output.stream().noneMatch(one -> one.startsWith(line))) {
                    throw new AssertionError(file + ": command " + (i + 1) + " of\n" + String.join("\n", lines)
                            + "\ndoes not print '" + line + "' but\n" + printed[i]);
                }
            }
        }
    }

    private static String shell(String script) throws Exception {
        Process shell = new ProcessBuilder("bash", "-c", script)
                .redirectErrorStream(true)
                .start();
        shell.getOutputStream().close();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (!shell.waitFor(1, TimeUnit.MINUTES)) {
            throw new AssertionError("The commands do not end:\n" + script);
        }
        return output;
    }
}
