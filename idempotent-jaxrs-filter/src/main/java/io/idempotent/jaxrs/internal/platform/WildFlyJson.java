// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import javax.xml.stream.XMLStreamException;

import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.servlet.ServletContext;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.MessageBodyWriter;
import jakarta.ws.rs.ext.Providers;

import io.idempotent.internal.bridge.BorrowedBean;
import io.idempotent.internal.bridge.Bridge;
import io.idempotent.internal.bridge.WebXml;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.jaxrs.internal.log.Warnings;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigSource;

/** WildFly writes all JSON with Jackson if any class of a WAR has a Jackson annotation, as some of Redisson's do. */
@Workaround(product = "WildFly", versions = "39.0", test = "ExistingApplicationIT#wildFly")
public final class WildFlyJson {
    private static final String PARAMETER = "resteasy.preferJacksonOverJsonB";

    private WildFlyJson() {}

    /** Stands for an entity of the application that has no annotation. */
    private record Entity() {}

    /** Fails the deployment if the server has chosen Jackson for an application that has not asked for it. */
    public static void rejectIfSwitched(Providers providers, Bridge bridge) {
        if (System.getProperty("jboss.server.name") == null || !bridge.usesRedisson()) {
            return;
        }
        MessageBodyWriter<?> writer = providers.getMessageBodyWriter(
                Entity.class, Entity.class, new Annotation[0], MediaType.APPLICATION_JSON_TYPE);
        if (writer != null
                && writer.getClass().getName().startsWith("org.jboss.resteasy.plugins.providers.jackson.")
                && !isSetByApplication()) {
            Warnings.reject(
                    Message.JSON_SWITCHED_TO_JACKSON.id(),
                    PARAMETER,
                    "with Redisson, WildFly writes all responses with Jackson, which shows fields that have"
                            + " @JsonbTransient. Set this context-param in web.xml: false if the application used"
                            + " JSON-B before Redisson, or true if it used Jackson. With the wrong value, responses"
                            + " show hidden fields");
        }
    }

    /** WildFly sets the parameter itself, so the {@code ServletContext} has it in any case, with a low ordinal in the config. */
    private static boolean isSetByApplication() {
        if (ConfigProvider.getConfig().getConfigValue(PARAMETER).getSourceOrdinal() >= ConfigSource.DEFAULT_ORDINAL) {
            return true;
        }
        CDI<Object> beans = CDI.current();
        try (BorrowedBean<RequestContextController> controller = new BorrowedBean<>(
                beans.getBeanContainer(),
                RequestContextController.class,
                beans.select(RequestContextController.class))) {
            return isInWebXml(controller.get());
        }
    }

    private static boolean isInWebXml(RequestContextController request) {
        // The ServletContext bean needs a request context, which a deployment does not have.
        request.activate();
        try (InputStream webXml =
                CDI.current().select(ServletContext.class).get().getResourceAsStream("/WEB-INF/web.xml")) {
            return webXml != null && WebXml.hasContextParameter(webXml.readAllBytes(), PARAMETER);
        } catch (IOException | XMLStreamException | RuntimeException unreadable) {
            // A check that cannot read the descriptor must neither fail deployment nor stay silent.
            Warnings.log(
                    Message.UNSEARCHABLE_ARCHIVE.id(),
                    "WEB-INF/web.xml",
                    "cannot be searched for " + PARAMETER + " (" + unreadable + "); make sure that it has that"
                            + " context-param",
                    null);
            return false;
        } finally {
            request.deactivate();
        }
    }
}
