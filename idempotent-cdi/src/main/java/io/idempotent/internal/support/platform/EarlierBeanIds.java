// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.platform;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.PassivationCapable;
import jakarta.enterprise.inject.spi.ProcessBean;

import io.idempotent.internal.support.settings.LibraryVersion;

/**
 * Lets an HTTP session of release 1.5.0 find the library's beans. A serialized session refers to a bean by its id.
 * On some servers, Weld puts the file name of the bean's jar into that id, and Maven puts the version into that name.
 * On every server, a producer's id ends with the index of its method among all the methods of its class.
 *
 * <p>Products: Weld 5.1, WildFly 39, GlassFish 7. Tests: {@code SessionUpgradeTest}.
 */
public class EarlierBeanIds implements Extension {
    // The pattern omits the extension ".jar", because GlassFish does.
    private static final Pattern OWN_JAR =
            Pattern.compile("(idempotent-(?:cdi|jaxrs-filter))-" + Pattern.quote(LibraryVersion.COMPILED));
    private static final String EARLIER_JAR = "$1-1.5.0";
    private static final String PRODUCING_CLASS = "io.idempotent.internal.cdi.IdempotencyRuntime";

    /** Maps each producer method to its index in 1.5.0. No other producer may have one of these indexes today. */
    private static final Map<String, Integer> EARLIER_INDEXES =
            Map.of("context", 7, "idempotency", 13, "monitoring", 39, "numbers", 40, "records", 41);

    private final Map<String, Bean<?>> beansByEarlierId = new ConcurrentHashMap<>();

    /** Creates the extension. Only the container calls this constructor. */
    public EarlierBeanIds() {
        // The extension gets all its state from container events.
    }

    void recordBean(@Observes ProcessBean<?> found) {
        Bean<?> bean = found.getBean();
        // A custom bean of another extension may have no id.
        String id = bean instanceof PassivationCapable passivated ? passivated.getId() : null;
        if (id == null) {
            return;
        }
        String earlierId = withEarlierIndex(OWN_JAR.matcher(id).replaceAll(EARLIER_JAR), found);
        if (!earlierId.equals(id)) {
            beansByEarlierId.put(earlierId, bean);
        }
    }

    private static String withEarlierIndex(String id, ProcessBean<?> found) {
        if (id.contains(PRODUCING_CLASS) && found.getAnnotated() instanceof AnnotatedMethod<?> producer) {
            Integer index = EARLIER_INDEXES.get(producer.getJavaMember().getName());
            return index == null ? id : id.replaceFirst("%\\d+$", "%" + index);
        }
        return id;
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
