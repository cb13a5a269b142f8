// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.System.Logger.Level;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AnnotatedCallable;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.Unmanaged;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.validation.BootstrapConfiguration;
import jakarta.validation.Configuration;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorFactory;
import jakarta.validation.Valid;
import jakarta.validation.Validation;
import jakarta.validation.ValidationException;
import jakarta.validation.Validator;
import jakarta.validation.ValidatorFactory;

import io.idempotent.junit.internal.ValidationInterceptor.Validated;

/**
 * Integrates Bean Validation with CDI, as a server does. Hibernate Validator has such an extension, too, but that works
 * only with its own version of the provider, and Weld would load it in the project's other tests as well.
 */
class BeanValidation implements Extension {
    private static final System.Logger LOG = System.getLogger(BeanValidation.class.getName());

    private final List<Class<?>> projectBeans;
    private final BootstrapConfiguration settings;
    private final ValidatorFactory factory;

    /** Creates constraint validators whose fields are injected. */
    private static final class InjectedValidators implements ConstraintValidatorFactory {
        @Override
        public <T extends ConstraintValidator<?, ?>> T getInstance(Class<T> type) {
            return new Unmanaged<>(type)
                    .newInstance()
                    .produce()
                    .inject()
                    .postConstruct()
                    .get();
        }

        @Override
        public void releaseInstance(ConstraintValidator<?, ?> instance) {
            // The container has already stopped when the factory releases its validators.
        }
    }

    BeanValidation(List<Class<?>> projectBeans) {
        this.projectBeans = projectBeans;
        Configuration<?> configuration = Validation.byDefaultProvider().configure();
        settings = configuration.getBootstrapConfiguration();
        if (settings.getConstraintValidatorFactoryClassName() == null) {
            configuration.constraintValidatorFactory(new InjectedValidators());
        }
        factory = configuration.buildValidatorFactory();
    }

    /** Returns the {@code ValidatorFactory}, as a type that callers can load without the Bean Validation API. */
    Object factory() {
        return factory;
    }

    void addInterceptor(@Observes BeforeBeanDiscovery types) {
        types.addAnnotatedType(ValidationInterceptor.class, "validation");
    }

    /** Asks the provider about every bean of the project, since constraints can also be on an interface or in XML. */
    void bindProjectBean(@Observes ProcessAnnotatedType<?> found) {
        if (projectBeans.contains(found.getAnnotatedType().getJavaClass())) {
            bind(found);
        }
    }

    void bindLibraryBean(@Observes @WithAnnotations({Constraint.class, Valid.class}) ProcessAnnotatedType<?> found) {
        if (!projectBeans.contains(found.getAnnotatedType().getJavaClass())) {
            bind(found);
        }
    }

    private void bind(ProcessAnnotatedType<?> found) {
        Class<?> type = found.getAnnotatedType().getJavaClass();
        ValidatedExecutables executables;
        try {
            executables = new ValidatedExecutables(factory.getValidator().getConstraintsForClass(type), settings);
        } catch (ValidationException | LinkageError | TypeNotPresentException unreadable) {
            LOG.log(Level.WARNING, "@IdempotentTest does not validate the methods of " + type.getName(), unreadable);
            return;
        }
        Set<Executable> validated = Set.copyOf(Stream.<AnnotatedCallable<?>>concat(
                        found.getAnnotatedType().getMethods().stream(),
                        found.getAnnotatedType().getConstructors().stream())
                .map(callable -> (Executable) callable.getJavaMember())
                .filter(executable -> executables.contains(executable) && canIntercept(type, executable))
                .toList());
        if (!validated.isEmpty()) {
            var binding = new AnnotationLiteral<Validated>() {};
            var bean = found.configureAnnotatedType();
            bean.filterMethods(method -> validated.contains(method.getJavaMember()))
                    .forEach(method -> method.add(binding));
            bean.filterConstructors(constructor -> validated.contains(constructor.getJavaMember()))
                    .forEach(constructor -> constructor.add(binding));
        }
    }

    /** Weld would reject the whole application for an interceptor on a method that it cannot override. */
    private static boolean canIntercept(Class<?> type, Executable executable) {
        boolean isOpen = !Modifier.isFinal(type.getModifiers() | executable.getModifiers())
                && !type.isSealed()
                && Stream.of(type.getDeclaredConstructors())
                        .map(Constructor::getModifiers)
                        .anyMatch(modifiers -> !Modifier.isPrivate(modifiers));
        if (!isOpen) {
            LOG.log(Level.WARNING, "@IdempotentTest does not validate " + executable + ", which it cannot override");
        }
        return isOpen;
    }

    void addBeans(@Observes AfterBeanDiscovery beans, BeanManager container) {
        beans.addBean()
                .types(ValidationInterceptor.Provider.class, Object.class)
                .createWith(any -> new ValidationInterceptor.Provider(
                        factory.getValidator().forExecutables()));
        if (container.getBeans(ValidatorFactory.class).isEmpty()) {
            beans.addBean()
                    .types(ValidatorFactory.class, Object.class)
                    .scope(ApplicationScoped.class)
                    .createWith(any -> factory);
        }
        if (container.getBeans(Validator.class).isEmpty()) {
            beans.addBean()
                    .types(Validator.class, Object.class)
                    .scope(ApplicationScoped.class)
                    .createWith(any -> factory.getValidator());
        }
    }

    void close() {
        factory.close();
    }
}
