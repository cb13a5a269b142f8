// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.ejb.DependsOn;
import jakarta.ejb.Startup;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.CDI;

import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Starts singleton session beans in the order that {@code @Startup} and {@code @DependsOn} demand. */
final class Singletons {
    private Singletons() {}

    /** Names all beans that fail, so that one run shows which of them to exclude. */
    static void startAll(SessionBeans beans) {
        Map<String, RuntimeException> failures = new LinkedHashMap<>();
        findUnreplaced(beans, bean -> bean.find(Startup.class).isPresent()).forEach(bean -> {
            try {
                start(bean);
            } catch (RuntimeException failure) {
                failures.put(bean.getBeanClass().getName(), failure);
            }
        });
        if (!failures.isEmpty()) {
            throw new ExtensionConfigurationException(
                    "These @Startup beans have failed. If the test does not need them, list them in 'exclude' of @IdempotentTest."
                            + failures.entrySet().stream()
                                    .map(failure -> "\n- " + failure.getKey() + ": " + failure.getValue())
                                    .collect(Collectors.joining()),
                    failures.values().iterator().next());
        }
    }

    /** A dependency that the test has excluded is skipped. */
    static void startDependencies(SessionBean dependent, SessionBeans beans) {
        dependent.find(DependsOn.class).stream()
                .flatMap(dependencies -> Stream.of(dependencies.value()))
                .flatMap(link -> findUnreplaced(beans, bean -> bean.isTargetOf(link)))
                .forEach(Singletons::start);
    }

    private static Stream<Bean<?>> findUnreplaced(SessionBeans beans, Predicate<SessionBean> condition) {
        return beans.findCdiBeans(bean -> bean.isSingleton()
                && condition.test(bean)
                && beans.findCdiBeans(other -> other.isStandIn() && other.ejbClass() == bean.type())
                        .findAny()
                        .isEmpty());
    }

    private static <T> void start(Bean<T> bean) {
        BeanManager container = CDI.current().getBeanManager();
        container.getContext(bean.getScope()).get(bean, container.createCreationalContext(bean));
    }
}
