// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.util.List;
import java.util.Map;

import jakarta.enterprise.inject.se.SeContainerInitializer;

import io.idempotent.jaxrs.fixtures.OneRuntime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/** A wrong resource does not deploy, and gets its remedy: each message whole. */
@Tag("slow")
class WrongResourcesTest {
    /** Nothing of it is used: what is rejected does not start. */
    private static final Map<String, String> SETTINGS = Map.of(
            "idempotent.store", "auto",
            "idempotent.datasource", "default",
            "idempotent.redis.address", "redis://localhost:1");

    @BeforeEach
    void configure() {
        SETTINGS.forEach(System::setProperty);
    }

    @AfterEach
    void forget() {
        SETTINGS.keySet().forEach(System::clearProperty);
    }

    private static List<String> problems(Class<?>... resources) {
        Throwable refusal = catchThrowable(() -> SeContainerInitializer.newInstance()
                .addBeanClasses(resources)
                .initialize()
                .close());
        assertThat(refusal).isNotNull();
        return String.valueOf(refusal.getMessage())
                .lines()
                .filter(line -> line.contains("IDEMPOTENT-"))
                .map(line -> line.substring(line.indexOf("IDEMPOTENT-")))
                .toList();
    }

    private static String problem(int id, String place, String text) {
        return "IDEMPOTENT-" + id + " " + WrongResources.class.getName() + "$" + place + ": " + text;
    }

    @Test
    void subResourceLocator() {
        assertThat(problems(WrongResources.Locating.class))
                .containsExactly(problem(
                        130,
                        "Locating#sub()",
                        "a sub-resource locator runs before a request is known; annotate the methods of what it"
                                + " returns"));
    }

    @Test
    void eventStream() {
        assertThat(problems(WrongResources.Sending.class))
                .containsExactly(problem(
                        138,
                        "Sending#send(SseEventSink, Sse)",
                        "an event stream cannot be replayed; return a single response"));
    }

    @Test
    @OneRuntime
    void chunksOfJersey() {
        assertThat(problems(WrongResources.Chunked.class))
                .containsExactly(problem(
                        138, "Chunked#chunks()", "an event stream cannot be replayed; return a single response"));
    }

    @Test
    void responsePastTheRuntime() {
        assertThat(problems(WrongResources.Writing.class, WrongResources.AddingACookie.class))
                .containsExactly(problem(
                        164,
                        "Writing#write(HttpServletResponse)",
                        "what is written to an HttpServletResponse cannot be replayed; return a Response"));
        assertThat(problems(WrongResources.WritingByAField.class))
                .containsExactly(problem(
                        164,
                        "WritingByAField#write(String)",
                        "what is written to an HttpServletResponse cannot be replayed; return a Response"));
    }

    @Test
    void bodyPastTheRuntime() {
        assertThat(problems(WrongResources.ReadingByServlet.class))
                .containsExactly(problem(
                        166,
                        "ReadingByServlet#read(HttpServletRequest)",
                        "the idempotency filter has already read the request body, so HttpServletRequest has none; take"
                                + " it as an argument, such as byte[]"));
    }

    @Test
    void durableMethod_thatAnotherThreadCompletes() {
        assertThat(problems(WrongResources.Suspending.class))
                .containsExactly(problem(
                        137,
                        "Suspending#later(AsyncResponse)",
                        "a durable call ends when its method returns, and an AsyncResponse is resumed later; return a"
                                + " CompletionStage, and set 'recovery'. See docs/tasks/remote-calls.md"));
    }

    /** Its methods would run without idempotency. */
    @Test
    void annotatedClassWithoutResourceMethods() {
        assertThat(problems(WrongResources.Unserved.class))
                .containsExactly(problem(
                        133,
                        "Unserved",
                        "the key comes from the HTTP request, but this class has no JAX-RS resource method; annotate"
                                + " the one that serves the request"));
    }

    @Test
    void manyFaults_areReportedAtOnce() {
        assertThat(problems(WrongResources.Many.class))
                .containsExactlyInAnyOrder(
                        problem(
                                134,
                                "Many#twice(String)",
                                "the key comes from the HTTP request, which is compared as a whole; remove 'key' and"
                                        + " 'payload'. If a value such as a payment's id identifies the work, remove"
                                        + " 'type' instead"),
                        problem(
                                135,
                                "Many#twice(String)",
                                "a one-time token runs once; RUN_AGAIN would let it run twice, so remove"
                                        + " 'whenSucceeded'"),
                        problem(
                                136,
                                "Many#twice(String)",
                                "'replayStatuses' names 429, which is not a final response and cannot be replayed;"
                                        + " remove it. A status must be from 400 to 499, and must not invite a retry,"
                                        + " as 429 does"),
                        problem(
                                133,
                                "Many#serves(String)",
                                "a one-time token needs a JAX-RS resource method; annotate the one that serves the request, or set type = HEADER"));
    }
}
