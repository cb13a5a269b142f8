// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.wildfly;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.xml.stream.XMLStreamException;

import jakarta.servlet.ServletContext;

import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.internal.support.types.XmlElement;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * WildFly writes all JSON with Jackson if any class of a WAR has a Jackson annotation, as some of Redisson's do. It then
 * sets a context parameter itself. This class is loaded only if the Servlet API is present.
 *
 * <p>Products: WildFly 39.0. Tests: {@code ExistingApplicationIT}.
 */
public final class WildFlyJson {
    private static final String PARAMETER = "resteasy.preferJacksonOverJsonB";

    private WildFlyJson() {}

    /**
     * Returns an error if the server has chosen Jackson for an application that has not asked for it.
     *
     * @param application the payload of CDI's event that the application scope has begun
     */
    public static Optional<Problem> unaskedSwitch(Object application, BooleanSupplier usesRedisson) {
        if (application instanceof ServletContext web
                && Boolean.parseBoolean(web.getInitParameter(PARAMETER))
                && usesRedisson.getAsBoolean()
                && !isInConfig()
                && !mayBeInWebXml(web)) {
            return Optional.of(new Problem(
                    Message.JSON_SWITCHED_TO_JACKSON,
                    PARAMETER,
                    "with Redisson, WildFly writes all responses with Jackson, which shows fields that have"
                            + " @JsonbTransient. Set this context-param in web.xml: false if the application used"
                            + " JSON-B before Redisson, or true if it used Jackson. With the wrong value, responses"
                            + " show hidden fields"));
        }
        return Optional.empty();
    }

    /** The server's own value is in the config, too, but with a low ordinal. */
    private static boolean isInConfig() {
        return ConfigProvider.getConfig().getConfigValue(PARAMETER).getSourceOrdinal() >= ConfigSource.DEFAULT_ORDINAL;
    }

    private static boolean mayBeInWebXml(ServletContext web) {
        try (InputStream webXml = web.getResourceAsStream("/WEB-INF/web.xml")) {
            return webXml != null && hasContextParameter(webXml.readAllBytes(), PARAMETER);
        } catch (IOException | XMLStreamException unreadable) {
            // A check that cannot read the descriptor must neither fail deployment nor stay silent.
            Warnings.log(new Problem(
                    Message.UNSEARCHABLE_ARCHIVE,
                    "WEB-INF/web.xml",
                    "cannot be searched for " + PARAMETER + " (" + unreadable + "); make sure that it has that"
                            + " context-param"));
            return true;
        }
    }

    static boolean hasContextParameter(byte[] webXml, String name) throws XMLStreamException {
        return XmlElement.parse(webXml)
                .descendants("context-param")
                .flatMap(parameter -> parameter.texts("param-name"))
                .anyMatch(name::equals);
    }
}
