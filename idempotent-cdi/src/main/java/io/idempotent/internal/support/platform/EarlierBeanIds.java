// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.platform;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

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
 * Lets an HTTP session of an earlier release find the library's beans. A serialized session refers to a bean by its id.
 * On some servers, Weld puts the file name of the bean's jar into that id, and Maven puts the version into that name.
 *
 * <p>Products: Weld 5.1, WildFly 39. Tests: {@code SessionUpgradeTest}.
 */
public class EarlierBeanIds implements Extension {
    /** These releases have interceptors with the same serial form as today's. */
    private static final List<String> RELEASES = List.of("1.5.0");

    private static final String OWN_JAR = jarOf(LibraryVersion.COMPILED);

    private final Map<String, Bean<?>> beansByEarlierId = new ConcurrentHashMap<>();

    /** Creates the extension. Only the container calls this constructor. */
    public EarlierBeanIds() {
        // The extension gets all its state from container events.
    }

    private static String jarOf(String version) {
        return "idempotent-cdi-" + version + ".jar";
    }

    void recordBean(@Observes ProcessBean<?> found) {
        Bean<?> bean = found.getBean();
        if (bean instanceof PassivationCapable passivated) {
            String id = passivated.getId();
            // A custom bean of another extension may have no id.
            if (id != null && id.contains(OWN_JAR)) {
                RELEASES.forEach(release -> beansByEarlierId.put(id.replace(OWN_JAR, jarOf(release)), bean));
            }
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
