// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What is known of a method's responses before a runtime has made one. */
class ResourceTest {

    /** As a generator writes it. */
    interface Api<T> {
        @POST
        @Produces("application/json")
        String open(T body);
    }

    /** As people write it. */
    static class Desk implements Api<String> {
        @Override
        public String open(String body) {
            return body;
        }

        @Produces({"application/json", "text/plain"})
        public String two() {
            return "";
        }

        @Produces("application/json;qs=0.5")
        public String one() {
            return "";
        }

        @Produces("text/*")
        public String half() {
            return "";
        }

        public String none() {
            return "";
        }
    }

    private static Resource resource(String name) {
        return Resource.of(method(name.equals("open") ? Api.class : Desk.class, name), Desk.class);
    }

    private static Method method(Class<?> type, String name) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(method -> method.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static List<MediaType> types(String list) {
        return Arrays.stream(list.split(" ")).map(MediaType::valueOf).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "one,  */*,                               application/json",
        "one,  application/*,                     application/json",
        "open, */*,                               application/json",
        "two,  application/json,                  application/json",
        "two,  text/plain application/json;q=0.9, text/plain",
        "two,  text/html text/plain;q=0.9,        text/plain",
        "two,  */*,                               application/json text/plain",
        "half, text/html,                         text/html",
        "half, */*,                               text/plain",
        "none, */*,                               text/plain",
        "none, application/json,                  application/json"
    })
    void types_areTheBestOfWhatIsMadeAndTaken(String method, String acceptable, String expected) {
        assertThat(resource(method).types(types(acceptable), StoredResponse.Entity.TEXT))
                .isEqualTo(types(expected));
    }

    @ParameterizedTest
    @CsvSource({"open, true", "two, true", "none, false"})
    void method_isTheOneThatRuns(String name, boolean declaresTypes) {
        assertThat(resource(name).method().getDeclaringClass()).isEqualTo(Desk.class);
        assertThat(resource(name)
                        .hasPredictableContentType(
                                List.of(MediaType.APPLICATION_JSON_TYPE), StoredResponse.Entity.OBJECT))
                .isEqualTo(declaresTypes);
    }
}
