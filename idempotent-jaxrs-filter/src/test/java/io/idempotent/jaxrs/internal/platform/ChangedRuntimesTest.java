// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

import jakarta.ws.rs.core.Configuration;
import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.testing.ChangedProduct;
import io.idempotent.testing.ChangedProduct.Outcome;
import org.glassfish.jersey.message.internal.OutboundJaxrsResponse;
import org.glassfish.jersey.message.internal.OutboundMessageContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A runtime that lacks a name causes one warning. Jersey and Jackson are real here, and Quarkus has stand-ins. */
@Tag("smoke")
@OneRuntime
class ChangedRuntimesTest {
    private static final String QUARKUS = "org.jboss.resteasy.reactive.server";

    @TempDir
    static Path standIns;

    /** A use of the library, with its result beside intact runtimes. */
    enum Use implements Callable<Object> {
        ASYNCHRONOUS_METHOD(""),
        VIEWS("{}"),
        ANNOTATIONS("false"),
        ENTITY_TYPE("Optional[class java.lang.String]");

        private final String expected;

        Use(String expected) {
            this.expected = expected;
        }

        @Override
        public String call() throws ReflectiveOperationException {
            return switch (this) {
                case ASYNCHRONOUS_METHOD -> {
                    EventLoopRequest.checkNames(
                            Class.forName(QUARKUS + ".Context").getConstructor().newInstance());
                    yield "";
                }
                case VIEWS -> new JacksonViews(Use.class).current().toString();
                case ANNOTATIONS -> String.valueOf(Runtimes.hasEntityAnnotations(response()));
                case ENTITY_TYPE -> Runtimes.entityType(response()).toString();
            };
        }

        private static Response response() {
            OutboundMessageContext context = new OutboundMessageContext((Configuration) null);
            context.setEntity("paid");
            return new OutboundJaxrsResponse(Response.Status.OK, context);
        }
    }

    @BeforeAll
    static void compile() throws IOException {
        ChangedProduct.compile(standIns, """
                %1$s: class Context {}
                %1$s.handlers: class NonBlockingHandler {}
                %1$s.handlers: class FormBodyHandler {}
                """.formatted(QUARKUS));
    }

    @ParameterizedTest
    @EnumSource
    void intactProduct_isRead_withoutAWarning(Use use) throws Exception {
        assertThat(ChangedProduct.run(use, standIns, "")).isEqualTo(new Outcome(use.expected, List.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "ASYNCHRONOUS_METHOD, NonBlockingHandler",
        "ASYNCHRONOUS_METHOD, FormBodyHandler",
        "VIEWS, ObjectWriterInjector",
        "ANNOTATIONS, getEntityAnnotations",
        "ENTITY_TYPE, getEntityType"
    })
    void missingName_isWarnedOfOnce(Use use, String name) throws Exception {
        ChangedProduct.run(use, standIns, name).assertOneWarningNames(name);
    }

    @Test
    void responseWithUnreadableAnnotations_countsAsHavingAView() throws Exception {
        Outcome outcome = ChangedProduct.run(Use.ANNOTATIONS, standIns, "getContext");

        assertThat(outcome.result()).isEqualTo("true");
        outcome.assertOneWarningNames("getEntityAnnotations");
    }
}
