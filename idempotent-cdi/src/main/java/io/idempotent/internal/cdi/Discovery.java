// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.NormalScope;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.AfterTypeDiscovery;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Decorator;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.Prioritized;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessInjectionTarget;
import jakarta.enterprise.inject.spi.ProcessManagedBean;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.inject.Scope;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;

import io.idempotent.IdempotentForm;
import io.idempotent.internal.cdi.runtime.StartupErrors;
import io.idempotent.internal.check.BeanClassCheck;
import io.idempotent.internal.check.Components;
import io.idempotent.internal.check.EnabledInterceptor;
import io.idempotent.internal.check.InterceptionCheck;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.server.helidon.Helidon;
import io.idempotent.internal.tx.ContainerTransactions;
import org.jspecify.annotations.Nullable;

/**
 * Follows bean discovery in all modules of an application, which a build compatible extension cannot do in an EAR. It adds the
 * library's beans if the server has not found them, and reports all components to the runtime.
 *
 * <p>Maven's default EAR has its jars in the root, and names them in each module's {@code Class-Path}. WildFly and GlassFish load
 * the extensions of such a jar, but not its beans. Tests: {@code defaultEarLayout} of {@code WildFlyIT} and {@code GlassFishIT}.
 */
public class Discovery implements Extension {
    private final Set<Class<?>> discovered = ConcurrentHashMap.newKeySet();
    private final Set<Class<?>> intercepted = ConcurrentHashMap.newKeySet();
    private final Set<Bean<?>> beans = ConcurrentHashMap.newKeySet();
    private final Set<EnabledInterceptor> interceptors = ConcurrentHashMap.newKeySet();

    /** Creates the extension. Only the container calls this constructor. */
    public Discovery() {
        // The extension gets all its state from container events.
    }

    /** Returns the classes of all beans in this jar. */
    public static List<Class<?>> libraryBeans() {
        return List.of(
                OutsideInterceptor.class,
                InsideInterceptor.class,
                MethodInterceptor.class,
                ResourceInterceptor.class,
                IdempotencyRuntime.class,
                Producers.OfContext.class,
                Producers.OfNumbers.class,
                Producers.OfRecords.class,
                Producers.OfMonitoring.class,
                Producers.OfIdempotency.class,
                Producers.OfRunningRequests.class,
                Producers.OfRequestNotes.class,
                HttpBridge.class,
                RequestState.class,
                IdempotentForm.class,
                Producers.OfAfterCommitTasks.class,
                ContainerTransactions.class);
    }

    /**
     * Records each class that has a scope, a stereotype or an interceptor binding. {@link #recordComponent} records the
     * other components. Without the annotation filter, Weld would log a message about this observer.
     */
    void recordType(
            @Observes @WithAnnotations({NormalScope.class, Scope.class, Stereotype.class, InterceptorBinding.class})
                    ProcessAnnotatedType<?> found) {
        discovered.add(found.getAnnotatedType().getJavaClass());
    }

    void addLibrary(@Observes AfterTypeDiscovery types, BeanManager container) {
        if (!Collections.disjoint(discovered, libraryBeans())) {
            return;
        }
        if (discovered.stream().map(Class::getName).anyMatch(OutsideInterceptor.class.getName()::equals)) {
            // The library's classes were discovered, but from another class loader: a WAR has its own copy of the
            // library. Fail deployment for its idempotent beans, because the container would mix up the proxy classes
            // of the two copies.
            StartupErrors.failDeployment(discovered.stream()
                    .filter(type -> !BeanClassCheck.idempotentMethods(type).isEmpty())
                    .map(InterceptionCheck::secondCopy)
                    .toList());
        } else {
            for (Class<?> type : libraryBeans()) {
                types.addAnnotatedType(container.createAnnotatedType(type), type.getName());
                if (type.isAnnotationPresent(Interceptor.class)) {
                    enable(type, types.getInterceptors());
                }
            }
        }
    }

    /**
     * Inserts an interceptor into the list of enabled interceptors according to its priority. The container has already
     * sorted that list, and does not read priorities again.
     */
    private static void enable(Class<?> interceptor, List<Class<?>> enabled) {
        int priority = interceptor.getAnnotation(Priority.class).value();
        long before = enabled.stream()
                .map(other -> other.getAnnotation(Priority.class))
                .takeWhile(other -> other == null || other.value() <= priority)
                .count();
        if (before < enabled.size()) {
            enabled.add((int) before, interceptor);
        } else {
            enabled.add(interceptor); // The container's list rejects add(size(), element).
        }
    }

    void recordBean(@Observes ProcessBean<?> found) {
        beans.add(found.getBean());
        if (found.getBean() instanceof jakarta.enterprise.inject.spi.Interceptor<?> interceptor) {
            Set<String> bindings = interceptor.getInterceptorBindings().stream()
                    .map(binding -> binding.annotationType().getName())
                    .collect(Collectors.toSet());
            interceptors.add(new EnabledInterceptor(interceptor.getBeanClass().getName(), priority(found), bindings));
        }
        if (found instanceof ProcessManagedBean
                && !found.getAnnotated().isAnnotationPresent(Interceptor.class)
                && !(found.getBean() instanceof Decorator)) {
            intercepted.add(found.getBean().getBeanClass());
        }
    }

    private static @Nullable Integer priority(ProcessBean<?> interceptor) {
        if (interceptor.getBean() instanceof Prioritized synthetic) {
            return synthetic.getPriority();
        }
        return Optional.ofNullable(interceptor.getAnnotated())
                .map(declaration -> declaration.getAnnotation(Priority.class))
                .map(Priority::value)
                .orElse(null);
    }

    void observeTransactions(@Observes AfterBeanDiscovery discovery) {
        if (Helidon.hasHibernateWithJta()) {
            InnerTransactions.addObserverOnHelidon(discovery);
        }
    }

    void recordComponent(@Observes ProcessInjectionTarget<?> found) {
        discovered.add(found.getAnnotatedType().getJavaClass());
    }

    /**
     * Hands the discovered components to the runtime. This observer runs before those of other extensions, which may
     * call an idempotent method.
     */
    void report(
            @Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) AfterDeploymentValidation valid,
            BeanManager container) {
        // Message-driven beans are intercepted, although they are not CDI beans.
        discovered.stream().filter(BeanMethod::isMessageDriven).forEach(intercepted::add);
        Components components = new Components(
                Set.copyOf(beans), Set.copyOf(intercepted), Set.copyOf(discovered), Set.copyOf(interceptors));
        components
                .beansOf(IdempotencyRuntime.class)
                .forEach(bean -> ((IdempotencyRuntime) getOrCreateInstance(bean, container)).deployed(components));
    }

    private static <T> T getOrCreateInstance(Bean<T> bean, BeanManager container) {
        return container.getContext(bean.getScope()).get(bean, container.createCreationalContext(bean));
    }
}
