// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.BookingResource;
import io.idempotent.jaxrs.fixtures.Deliveries;
import io.idempotent.jaxrs.internal.openapi.DocumentedMethod;
import io.idempotent.testing.LogBook;
import io.smallrye.openapi.api.util.FilterUtil;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.PathItem;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The filter on a document's real model, beside the application whose operations it documents. */
class OpenApiFilterTest extends AbstractHttpTest {
    /** The build runs this class once with each version of the API. */
    private static final boolean IS_VERSION_4 = Integer.getInteger("openapi.version", 3) == 4;

    /** The method's return type differs between the versions. */
    private static Object typeOf(Schema schema) throws ReflectiveOperationException {
        return Schema.class.getMethod("getType").invoke(schema);
    }

    private static Operation operation() {
        return OASFactory.createOperation();
    }

    private static PathItem post(Operation operation) {
        return OASFactory.createPathItem().POST(operation);
    }

    private static void filter(OpenAPI document) {
        FilterUtil.applyFilter(new OpenApiFilter(), document);
    }

    private static OpenAPI document(String path, PathItem item) {
        return OASFactory.createOpenAPI().paths(OASFactory.createPaths().addPathItem(path, item));
    }

    private static Operation filtered(String path, Operation operation) {
        filter(document(path, post(operation)));
        return operation;
    }

    @Test
    void idempotentOperation_isDocumented() {
        Operation order = filtered("/api/desk/orders", operation());

        assertThat(order.getParameters()).singleElement().satisfies(key -> {
            assertThat(key.getName()).isEqualTo("Idempotency-Key");
            assertThat(key.getIn()).isEqualTo(Parameter.In.HEADER);
            assertThat(key.getRequired()).isTrue();
            assertThat(key.getSchema().getMaxLength()).isEqualTo(255);
            assertThat(typeOf(key.getSchema()))
                    .isEqualTo(IS_VERSION_4 ? List.of(Schema.SchemaType.STRING) : Schema.SchemaType.STRING);
        });
        assertThat(order.getResponses().getAPIResponses().keySet())
                .containsExactly("400", "401", "403", "409", "413", "422", "503");
        assertThat(order.getResponses().getAPIResponses().values())
                .allSatisfy(refusal -> assertThat(
                                refusal.getContent().getMediaTypes().keySet())
                        .containsExactly("application/problem+json"));
    }

    @Test
    void operationsOwnKeyHeader_isDocumented() {
        assertThat(filtered("/deliveries/bare", operation()).getParameters())
                .extracting(Parameter::getName)
                .containsExactly(Deliveries.ID);
    }

    @Test
    void token_hasErrorsOfItsOwn() {
        assertThat(filtered("/desk/tokens", operation())
                        .getResponses()
                        .getAPIResponses()
                        .keySet())
                .contains("403", "410")
                .doesNotContain("429", "500");
    }

    @Test
    void classLevelAnnotation_counts() {
        assertThat(filtered("/bodies/unread", operation()).getParameters()).hasSize(1);
    }

    @Test
    void whatTheApplicationDeclares_stays() {
        Operation own = operation()
                .addParameter(OASFactory.createParameter()
                        .name("idempotency-key")
                        .in(Parameter.In.HEADER)
                        .description("own"))
                .responses(OASFactory.createAPIResponses()
                        .addAPIResponse("409", OASFactory.createAPIResponse().description("own")));
        filtered("/desk/orders", own);

        assertThat(own.getParameters())
                .singleElement()
                .extracting(Parameter::getDescription)
                .isEqualTo("own");
        assertThat(own.getResponses().getAPIResponse("409").getDescription()).isEqualTo("own");
        assertThat(own.getResponses().getAPIResponse("503").getDescription().lines())
                .hasSizeGreaterThan(1)
                .allMatch(line -> line.matches("- `[a-z-]+`: .+"));
        assertThat(own.getResponses().hasAPIResponse("422")).isTrue();
    }

    @Test
    void headerOfThePathOrOfAReference_isNotListedAgain() {
        Parameter key = OASFactory.createParameter().name("Idempotency-Key").in(Parameter.In.HEADER);
        Operation inheriting = operation();
        Operation referring =
                operation().addParameter(OASFactory.createParameter().ref("#/components/parameters/key"));
        filter(document("/desk/orders", post(inheriting).addParameter(key)));
        filter(document("/desk/orders", post(referring))
                .components(OASFactory.createComponents().addParameter("key", key)));

        assertThat(inheriting.getParameters()).isNull();
        assertThat(referring.getParameters()).hasSize(1);
        assertThat(referring.getResponses().hasAPIResponse("422")).isTrue();
    }

    @Test
    void unsupportedModel_isLoggedAndDoesNotFail() {
        OpenAPI document = (OpenAPI) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {OpenAPI.class}, (proxy, method, arguments) -> {
                    throw new NoSuchMethodError(method.getName());
                });
        try (LogBook log = LogBook.open()) {
            new OpenApiFilter().filterOpenAPI(document);

            assertThat(log.messages()).anyMatch(line -> line.contains("IDEMPOTENT-178") && line.contains("getPaths"));
        }
    }

    @Test
    void documentWithoutPathItems_logsNothing() {
        try (LogBook log = LogBook.open()) {
            filter(OASFactory.createOpenAPI().paths(OASFactory.createPaths()));

            assertThat(log.messages()).noneMatch(line -> line.contains("IDEMPOTENT-178"));
        }
    }

    @Test
    void filteredTwice_isDocumentedOnce() {
        Operation order = operation();
        OpenAPI document = document("/desk/orders", post(order));
        filter(document);
        filter(document);

        assertThat(order.getParameters()).hasSize(1);
    }

    @Test
    void readingAndUnidempotentOperations_areLeftAlone() {
        Operation reading = operation();
        Operation unguarded = operation();
        Operation below = operation();
        filter(OASFactory.createOpenAPI()
                .paths(OASFactory.createPaths()
                        .addPathItem(
                                "/desk/reading", OASFactory.createPathItem().GET(reading))
                        .addPathItem("/idempotent/token", post(unguarded))
                        .addPathItem("/desk/orders", post(operation()))
                        .addPathItem("/old/desk/orders", post(below))));

        for (Operation untouched : List.of(reading, unguarded, below)) {
            assertThat(untouched.getParameters()).isNull();
            assertThat(untouched.getResponses()).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/idempotent/{place}{path}", "/api/idempotent/{browserClient}"})
    void urlsOfTheConsoleAndTheBrowserClient_areNotShown(String path) {
        OpenAPI document = document(path, post(operation()));
        filter(document);

        assertThat(document.getPaths().getPathItems()).isEmpty();
    }

    @Test
    void emptyDocument_staysEmpty() {
        OpenAPI empty = OASFactory.createOpenAPI();
        filter(empty);

        assertThat(empty.getPaths()).isNull();
    }

    @Test
    void patternsOfParameters_areNotPartOfTheName() {
        assertThat(DocumentedMethod.of(BookingResource.class))
                .extracting(DocumentedMethod::template)
                .contains("desk/items/{id}", "desk/orders");
        assertThat(new DocumentedMethod("PUT", "a/{id}", io.idempotent.KeyType.HEADER, Optional.empty())
                        .isAt("/x/a/{id}/"))
                .isTrue();
        assertThat(new DocumentedMethod("PUT", "a/{id}", io.idempotent.KeyType.HEADER, Optional.empty())
                        .isAt("/xa/{id}"))
                .isFalse();
        assertThat(DocumentedMethod.of(Patterns.class))
                .extracting(DocumentedMethod::template)
                .containsExactly("patterns/{id}/{rest}");
    }

    /** A resource whose paths have patterns. */
    @jakarta.ws.rs.Path("/patterns/")
    interface Patterns {
        @jakarta.ws.rs.POST
        @jakarta.ws.rs.Path("/{id : \\d{1,3}}/{rest: .*}")
        @io.idempotent.Idempotent(type = io.idempotent.KeyType.HEADER)
        String post();
    }

    @Test
    void configuration_namesTheFilter() {
        assertThat(ConfigProvider.getConfig().getValue("mp.openapi.filter", String.class))
                .isEqualTo(OpenApiFilter.class.getName());
        assertThat(Set.of(OpenApiFilter.class.getAnnotations())).isEmpty();
    }
}
