// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import jakarta.ejb.EJB;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.enterprise.inject.spi.InjectionTarget;

import io.idempotent.internal.support.types.DeclaredTypes;
import org.jboss.weld.bean.ProducerField;
import org.jboss.weld.injection.spi.InjectionContext;
import org.jboss.weld.injection.spi.InjectionServices;

/** Serves {@code @EJB} on the fields and setters of everything that Weld injects, including interceptors and tests. */
final class EjbReferences implements InjectionServices {
    private final SessionBeans beans;
    private final Predicate<Class<?>> isOfTest;

    EjbReferences(SessionBeans beans, Predicate<Class<?>> isOfTest) {
        this.beans = beans;
        this.isOfTest = isOfTest;
    }

    @Override
    public <T> void aroundInject(InjectionContext<T> injection) {
        try {
            for (var field : injection.getAnnotatedType().getFields()) {
                if (field.isAnnotationPresent(EJB.class)) {
                    inject(field.getJavaMember(), injection.getTarget());
                }
            }
            for (var method : injection.getAnnotatedType().getMethods()) {
                if (method.isAnnotationPresent(EJB.class)) {
                    inject(method.getJavaMember(), injection.getTarget());
                }
            }
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(
                    "Cannot inject an @EJB into "
                            + injection.getAnnotatedType().getJavaClass().getName(),
                    failure);
        }
        EnvironmentEntries.proceed(injection);
    }

    private void inject(Field field, Object target) throws ReflectiveOperationException {
        field.setAccessible(true);
        field.set(target, resolve(field, field.getType()));
    }

    private void inject(Method setter, Object target) throws ReflectiveOperationException {
        setter.setAccessible(true);
        setter.invoke(target, resolve(setter, setter.getParameterTypes()[0]));
    }

    <M extends Member & AnnotatedElement> Object resolve(M place, Class<?> declared) {
        EJB reference = place.getAnnotation(EJB.class);
        Class<?> view = reference.beanInterface() == Object.class ? declared : reference.beanInterface();
        List<Bean<?>> found = findBeans(view, reference.beanName());
        if (found.size() == 1) {
            return createView(found.get(0), view);
        }
        String message = place.getDeclaringClass().getName() + "." + place.getName() + " needs the EJB "
                + (view.getName() + " " + reference.beanName()).strip() + ". " + explain(found);
        return Proxies.failing(view, () -> beans.unsupported().reject(message));
    }

    private static String explain(List<Bean<?>> found) {
        return found.isEmpty()
                ? "The test has no such bean; add its module as a dependency, or add a stand-in to the test"
                : "@IdempotentTest ignores JNDI names, and cannot choose from "
                        + found.stream()
                                .map(bean -> bean.getBeanClass().getName())
                                .sorted()
                                .toList()
                        + "; list all but one in 'exclude'";
    }

    /** Unlike {@code @Inject}, the annotation ignores qualifiers, and the subclasses of a bean without an interface. */
    private List<Bean<?>> findBeans(Class<?> view, String link) {
        List<Bean<?>> found = CDI.current().getBeanManager().getBeans(Object.class, Any.Literal.INSTANCE).stream()
                .filter(bean -> bean.getTypes().stream().map(DeclaredTypes::raw).anyMatch(view::equals))
                .filter(bean -> !isReference(bean))
                .filter(bean -> link.isEmpty()
                        || beans.find(bean).map(ejb -> ejb.isTargetOf(link)).orElse(true))
                .toList();
        found = prefer(found, this::isStandIn);
        found = prefer(found, bean -> beans.find(bean).isPresent());
        return prefer(found, bean -> bean.getBeanClass() == view);
    }

    /** A field with {@code @Produces} and {@code @EJB} cannot be its own source. */
    private static boolean isReference(Bean<?> bean) {
        return bean instanceof ProducerField<?, ?> field && field.getAnnotated().isAnnotationPresent(EJB.class);
    }

    private boolean isStandIn(Bean<?> bean) {
        boolean isEjb = beans.find(bean).filter(ejb -> !ejb.isStandIn()).isPresent();
        return isOfTest.test(bean.getBeanClass()) ? !isEjb || bean.isAlternative() : !isEjb && bean.isAlternative();
    }

    private static List<Bean<?>> prefer(List<Bean<?>> all, Predicate<Bean<?>> isPreferred) {
        return all.stream().anyMatch(isPreferred)
                ? all.stream().filter(isPreferred).toList()
                : all;
    }

    /** Each {@code @EJB} gets its own instance of a stateful bean, whichever scope that bean has. */
    private <T> Object createView(Bean<T> bean, Class<?> view) {
        Optional<SessionBean> ejb = beans.find(bean);
        Object local = ejb.filter(SessionBean::isStateful).isPresent()
                ? bean.create(CDI.current().getBeanManager().createCreationalContext(bean))
                : createReference(bean);
        return ejb.filter(found -> found.hasRemoteView(view)).isPresent() ? RemoteViews.create(view, local) : local;
    }

    static Object createReference(Bean<?> bean) {
        BeanManager container = CDI.current().getBeanManager();
        return container.getReference(bean, Object.class, container.createCreationalContext(bean));
    }

    @Override
    public <T> void registerInjectionTarget(InjectionTarget<T> target, AnnotatedType<T> type) {
        // A reference is resolved only when it is injected, so that an unused bean cannot fail the test.
    }

    @Override
    public void cleanup() {
        // Weld destroys the beans.
    }
}
