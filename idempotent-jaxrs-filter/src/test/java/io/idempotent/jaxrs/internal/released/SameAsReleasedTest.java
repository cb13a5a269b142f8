// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.released;

import java.io.ByteArrayInputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

import io.idempotent.jaxrs.fixtures.Entities;
import io.idempotent.spi.Bytes;
import io.idempotent.testing.Release;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.idempotent.jaxrs.internal.released.Internals.call;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Stored fingerprints and responses depend on these functions, so they must give the results of the released 1.4.0 jar
 * for any input. {@code -Dfuzz.seed} chooses other inputs.
 */
@Tag("deferred")
class SameAsReleasedTest {
    private static final int CASES = 3_000;

    private static final List<Set<String>> IGNORED_FIELDS =
            List.of(Set.of(), Set.of(), Set.of("a"), Set.of("a.b", "c", ""), Set.of("b.a.c", "é"));

    private final Internals today = Internals.ofToday();
    private final Internals released = Internals.of(Release.named("1.4.0"));
    private final Random random = new Random(Long.getLong("fuzz.seed", 1));
    private final RequestTexts texts = new RequestTexts(random);

    /** What both versions have returned, so that a test can check that its inputs have reached each kind of result. */
    private final List<Object> results = new ArrayList<>();

    @FunctionalInterface
    private interface Function {
        Object apply(Internals jar) throws ReflectiveOperationException;
    }

    private void assertSame(Object input, Function function) throws ReflectiveOperationException {
        Object expected = outcome(function, released);
        assertThat(outcome(function, today)).as("%s", input).isEqualTo(expected);
        results.add(expected);
    }

    private static Object outcome(Function function, Internals jar) throws ReflectiveOperationException {
        try {
            return function.apply(jar);
        } catch (InvocationTargetException thrown) {
            return "throws " + thrown.getCause();
        }
    }

    private void assertManyAcceptedAndManyRejected() {
        long rejected = results.stream().filter(Optional.empty()::equals).count();
        assertThat(rejected).isBetween(results.size() / 10L, results.size() * 9 / 10L);
    }

    @Test
    void json() throws Exception {
        for (int i = 0; i < 10 * CASES; i++) {
            String text = texts.json();
            Set<String> ignored = texts.anyOf(IGNORED_FIELDS);
            assertSame(text, jar -> call(jar.type("request.JsonValues"), "canonical", text, ignored));
        }
        assertManyAcceptedAndManyRejected();
    }

    @Test
    void path() throws Exception {
        for (int i = 0; i < CASES; i++) {
            String path = texts.urlEncoded();
            assertSame(path, jar -> call(jar.type("request.FormFields"), "canonicalPath", path));
        }
        assertManyAcceptedAndManyRejected();
    }

    @Test
    void form() throws Exception {
        for (int i = 0; i < CASES; i++) {
            String form = texts.urlEncoded();
            Charset charset = texts.anyOf(List.of(StandardCharsets.UTF_8, StandardCharsets.ISO_8859_1));
            Set<String> ignored = texts.anyOf(IGNORED_FIELDS);
            assertSame(form, jar -> call(jar.type("request.FormFields"), "canonical", form, charset, ignored));
        }
        assertManyAcceptedAndManyRejected();
    }

    @Test
    void keyHeader() throws Exception {
        for (int i = 0; i < CASES; i++) {
            List<String> lines = List.of(texts.keyHeader());
            assertSame(lines, jar -> call(jar.create("request.KeyHeader", "Idempotency-Key", "pay"), "key", lines));
        }
        assertThat(results).contains("k", "\"", "\\", "$1");
    }

    @Test
    void digestAndTypeOfABody() throws Exception {
        List<String> subtypes = List.of("json", "JSON", "problem+json", "x-www-form-urlencoded", "xml");
        List<String> charsets = List.of("UTF-8", "\"utf-8\"", "US-ASCII", "\"ISO-8859-1", "UTF-16", "\"", "none\"\n");
        List<Charset> encodings = List.of(StandardCharsets.UTF_8, StandardCharsets.ISO_8859_1, StandardCharsets.UTF_16);
        for (int i = 0; i < CASES; i++) {
            String parameter = texts.anyOf(List.of("charset", "version"));
            MediaType type =
                    new MediaType("application", texts.anyOf(subtypes), Map.of(parameter, texts.anyOf(charsets)));
            String text = random.nextInt(4) == 0 ? texts.urlEncoded() : texts.json();
            byte[] body = text.getBytes(random.nextBoolean() ? StandardCharsets.UTF_8 : texts.anyOf(encodings));
            long limit = random.nextInt(4) == 0 ? 3 : 100_000;
            Set<String> ignored = texts.anyOf(IGNORED_FIELDS);
            assertSame(text, jar -> {
                Object content = jar.create("request.RequestContent", type, "identity", limit, ignored);
                Optional<?> digest = (Optional<?>) call(content, "digest", new ByteArrayInputStream(body));
                String comparedType = (String) call(content, "type");
                return digest.map(bytes -> comparedType + HexFormat.of().formatHex((byte[]) bytes));
            });
        }
        assertManyAcceptedAndManyRejected();
    }

    @Test
    void classesAndStreamsInAnEntity() throws Exception {
        Entities entities = new Entities(random);
        for (int i = 0; i < CASES; i++) {
            Object entity = entities.next();
            assertSame(i, jar -> call(jar.type("provider.EntityGraph"), "classes", entity));
            assertSame(i, jar -> call(jar.type("provider.EntityGraph"), "isWrittenOnce", entity));
        }
        assertThat(results).contains(true, false, Set.of());
    }

    /** Resource methods that differ in the types that they produce. */
    interface Producing {
        String anything();

        @Produces("application/json")
        String one();

        @Produces({"application/json;qs=0.5", "text/plain;charset=UTF-8, application/json"})
        String several();

        @Produces("text/*")
        String anyText();
    }

    @Test
    void contentTypesOfAResponse() throws Exception {
        List<String> types = List.of("*/*", "text/*", "text/plain", "application/json", "application/xml");
        List<String> parameters = List.of("", "", ";q=0", ";q=0.5", ";q=1.0", ";q=NaN", ";q=x", ";charset=UTF-16;qs=1");
        for (int i = 0; i < CASES; i++) {
            List<MediaType> acceptable = new ArrayList<>();
            for (int left = random.nextInt(4); left > 0; left--) {
                acceptable.add(MediaType.valueOf(texts.anyOf(types) + texts.anyOf(parameters)));
            }
            Method method = Producing.class.getMethod(texts.anyOf(List.of("anything", "one", "several", "anyText")));
            String entity = texts.anyOf(List.of("BYTES", "TEXT", "OBJECT"));
            assertSame(acceptable, jar -> {
                Object resource = call(jar.type("replay.Resource"), "of", method, Producing.class);
                return call(resource, "types", acceptable, jar.constant("replay.StoredResponse$Entity", entity));
            });
        }
        assertThat(results).anyMatch(found -> found instanceof List<?> several && several.size() > 1);
    }

    @Test
    void storedResponse() throws Exception {
        for (int i = 0; i < CASES; i++) {
            Map<String, List<String>> own = headers();
            Map<String, List<String>> ofWriter = headers();
            assertSame(List.of(own, ofWriter), jar -> {
                Object stored = call(jar.type("replay.ResponseHeaders"), "storable", own);
                Object entity = jar.constant("replay.StoredResponse$Entity", "OBJECT");
                Object draft = jar.create(
                        "replay.StoredResponse", 200, Optional.empty(), stored, entity, Bytes.empty(), false);
                Object sent = call(call(draft, "with", own), "with", ofWriter);
                Object noted = call(call(sent, "tagged", "a tag"), "without", "ETag");
                Object isSame = call(call(draft, "with", own), "isSentAs", sent);
                return List.of(call(noted, "write"), call(noted, "tag"), call(sent, "isJson"), isSame);
            });
        }
        assertThat(results).allMatch(List.class::isInstance);
    }

    private Map<String, List<String>> headers() {
        List<String> names =
                List.of("Content-Type", "content-type", "ETag", "Location", "Date", "X-RateLimit-Left", "X-Order");
        List<String> values = List.of(
                "application/json",
                "Application/JSON ; charset=UTF-8",
                "a/b+json ",
                "a/json\t;x",
                "text/plain;a=/json",
                "/a b");
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (int left = random.nextInt(4); left > 0; left--) {
            headers.computeIfAbsent(texts.anyOf(names), name -> new ArrayList<>())
                    .add(texts.anyOf(values));
        }
        return headers;
    }
}
