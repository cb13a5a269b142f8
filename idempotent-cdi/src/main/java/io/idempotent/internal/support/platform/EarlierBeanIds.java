// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.platform;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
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
 * Lets an HTTP session of an earlier release find the library's beans. A serialized session refers to a bean by its id.
 * On some servers, Weld puts the file name of the bean's jar into that id, and Maven puts the version into that name.
 * The earlier names follow from this jar's version, so a release changes nothing in this class.
 *
 * <p>Products: Weld 5.1, WildFly 39, GlassFish 7. Tests: {@code SessionUpgradeTest}.
 */
public class EarlierBeanIds implements Extension {
    // The pattern omits the extension ".jar", because GlassFish does.
    private static final Pattern OWN_JAR =
            Pattern.compile("(idempotent-(?:cdi|jaxrs-filter))-" + Pattern.quote(LibraryVersion.COMPILED));
    private static final List<String> EARLIER_VERSIONS = LibraryVersion.listVersions("1.5.0", LibraryVersion.COMPILED);

    private static final Pattern PRODUCER_CLASS =
            Pattern.compile("(io\\.idempotent\\.internal\\.cdi\\.)Producers\\$\\w+");

    /**
     * Has the index of each producer method in the two releases whose producers were methods of
     * {@code IdempotencyRuntime}. A producer's id ends with that index, which is 0 in all later releases.
     */
    private static final Map<String, Map<String, Integer>> INDEXES_BY_VERSION = Map.of(
            "1.5.0", Map.of("context", 7, "idempotency", 13, "monitoring", 39, "numbers", 40, "records", 41),
            "1.6.0", Map.of("context", 5, "idempotency", 11, "monitoring", 29, "numbers", 30, "records", 31));

    private final Map<String, Bean<?>> beansByEarlierId = new ConcurrentHashMap<>();

    /** Creates the extension. Only the container calls this constructor. */
    public EarlierBeanIds() {
        // The extension gets all its state from container events.
    }

    void recordBean(@Observes ProcessBean<?> found) {
        Bean<?> bean = found.getBean();
        // A custom bean of another extension may have no id.
        String id = bean instanceof PassivationCapable passivated ? passivated.getId() : null;
        if (id == null
                || !(OWN_JAR.matcher(id).find() || PRODUCER_CLASS.matcher(id).find())) {
            return;
        }
        for (String version : EARLIER_VERSIONS) {
            String inEarlierJar = OWN_JAR.matcher(id).replaceAll("$1-" + version);
            String earlierId = replaceProducer(inEarlierJar, found, version);
            if (!earlierId.equals(id)) {
                beansByEarlierId.put(earlierId, bean);
            }
        }
    }

    /** Gives a producer's id the class and the index that it had in a version. Any other id stays as it is. */
    private static String replaceProducer(String id, ProcessBean<?> found, String version) {
        Matcher producerClass = PRODUCER_CLASS.matcher(id);
        if (!producerClass.find() || !(found.getAnnotated() instanceof AnnotatedMethod<?> producer)) {
            return id;
        }
        Map<String, Integer> indexes = INDEXES_BY_VERSION.getOrDefault(version, Map.of());
        Integer index = indexes.get(producer.getJavaMember().getName());
        if (index == null) {
            return id;
        }
        return producerClass.replaceAll("$1IdempotencyRuntime").replaceFirst("%\\d+$", "%" + index);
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
