// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.weld;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.PassivationCapable;
import jakarta.enterprise.inject.spi.ProcessBean;

import io.idempotent.internal.support.settings.LibraryVersion;

/**
 * Lets an HTTP session of the previous release find the library's beans. A serialized session refers to a bean by its
 * id. On some servers, Weld puts the file name of the bean's jar into that id, and Maven puts the version into that name.
 *
 * <p>Products: Weld 5.1, WildFly 39, GlassFish 8.0. Tests: {@code SessionUpgradeTest}.
 */
public class EarlierBeanIds implements Extension {
    // The pattern omits the extension ".jar", because GlassFish does.
    private static final Pattern OWN_JAR =
            Pattern.compile("(idempotent-(?:cdi|jaxrs-filter))-" + Pattern.quote(LibraryVersion.COMPILED));

    private final Map<String, Bean<?>> beansByEarlierId = new ConcurrentHashMap<>();

    /** Creates the extension. Only the container calls this constructor. */
    public EarlierBeanIds() {
        // The extension gets all its state from container events.
    }

    void recordBean(@Observes ProcessBean<?> found) {
        Bean<?> bean = found.getBean();
        // A custom bean of another extension may have no id.
        String id = bean instanceof PassivationCapable passivated ? passivated.getId() : null;
        if (id != null && OWN_JAR.matcher(id).find()) {
            beansByEarlierId.put(OWN_JAR.matcher(id).replaceAll("$1-" + LibraryVersion.PREVIOUS), bean);
        }
    }

    /**
     * Asks a context for each alias, which makes Weld remember the alias's id. The aliases are not added as beans, so no
     * lookup or injection point of the application can find them.
     */
    void registerAliases(@Observes AfterDeploymentValidation validated, BeanManager manager) {
        beansByEarlierId.forEach(
                (id, bean) -> manager.getContext(ApplicationScoped.class).get(new BeanAlias(id, bean, manager)));
        beansByEarlierId.clear();
    }
}
