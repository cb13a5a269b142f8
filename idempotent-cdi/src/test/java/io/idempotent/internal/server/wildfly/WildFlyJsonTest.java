// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.wildfly;

import javax.xml.stream.XMLStreamException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

class WildFlyJsonTest {
    @ParameterizedTest
    @CsvSource({
        "<context-param><param-name> json </param-name></context-param>, true",
        "<!-- <context-param><param-name>json</param-name></context-param> -->, false",
        "<servlet><init-param><param-name>json</param-name></init-param></servlet>, false",
        "<description>json</description>, false"
    })
    void onlyAContextParameter_counts(String content, boolean isSet) throws XMLStreamException {
        byte[] file = ("<web-app>" + content + "</web-app>").getBytes(UTF_16);

        assertThat(WildFlyJson.hasContextParameter(file, "json")).isEqualTo(isSet);
    }
}
