// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.lang.annotation.Annotation;
import java.lang.annotation.AnnotationFormatError;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Member;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.build.compatible.spi.BuildCompatibleExtension;
import jakarta.enterprise.inject.build.compatible.spi.ClassConfig;
import jakarta.enterprise.inject.build.compatible.spi.Enhancement;
import jakarta.enterprise.inject.build.compatible.spi.SkipIfPortableExtensionPresent;
import jakarta.enterprise.inject.spi.AnnotatedMember;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessBeanAttributes;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.enterprise.lang.model.declarations.ClassInfo;
import jakarta.inject.Named;

import io.idempotent.IdempotentForm;
import io.idempotent.internal.declaration.Modules;
import io.idempotent.internal.server.quarkus.Quarkus;

/**
 * Removes the name of {@link IdempotentForm} if another bean has it too, because an ambiguous name fails deployment.
 * The other bean is the application's own, or belongs to a second copy of the library in an EAR.
 *
 * <p>The names are read from the annotations, because the container may report the other bean only when the library's
 * bean can no longer be changed.
 */
public class FormBeanName implements Extension {
    private static final String NAME = "idempotentForm";
    /** These are the names of a class, a field and a getter from which CDI derives that name by default. */
    private static final Set<String> JAVA_NAMES =
            Set.of("IdempotentForm", NAME, "getIdempotentForm", "isIdempotentForm");

    private final Set<Class<?>> declaringClasses = ConcurrentHashMap.newKeySet();

    /** Creates the extension. Only the container calls this constructor. */
    public FormBeanName() {
        // The extension gets all its state from container events.
    }

    void recordDeclaration(@Observes @WithAnnotations(Named.class) ProcessAnnotatedType<?> found) {
        AnnotatedType<?> type = found.getAnnotatedType();
        if (hasTheName(type.getAnnotations(), type.getJavaClass().getSimpleName())
                || type.getFields().stream().anyMatch(FormBeanName::producesTheName)
                || type.getMethods().stream().anyMatch(FormBeanName::producesTheName)) {
            declaringClasses.add(type.getJavaClass());
        }
    }

    private static boolean producesTheName(AnnotatedMember<?> member) {
        return member.isAnnotationPresent(Produces.class)
                && hasTheName(member.getAnnotations(), member.getJavaMember().getName());
    }

    private static boolean hasTheName(Collection<Annotation> annotations, String javaName) {
        for (Annotation annotation : annotations) {
            if (annotation instanceof Named named) {
                return named.value().isEmpty()
                        ? JAVA_NAMES.contains(javaName)
                        : named.value().equals(NAME);
            }
        }
        boolean hasNamedStereotype = annotations.stream()
                .anyMatch(annotation -> annotation.annotationType().isAnnotationPresent(Named.class));
        return hasNamedStereotype && JAVA_NAMES.contains(javaName);
    }

    void removeAmbiguousName(@Observes ProcessBeanAttributes<?> found) {
        // The classes are compared by name, because a server may load this extension from only one of the copies.
        if (declaringClasses.size() > 1
                && found.getAnnotated() instanceof AnnotatedType<?> type
                && type.getJavaClass().getName().equals(IdempotentForm.class.getName())) {
            found.configureBeanAttributes().name(null).qualifiers(Default.Literal.INSTANCE, Any.Literal.INSTANCE);
        }
    }

    /** Has the same effect on Quarkus, which runs no portable extension. */
    @SkipIfPortableExtensionPresent(FormBeanName.class)
    public static class AtBuildTime implements BuildCompatibleExtension {
        private final Set<Class<?>> declaringClasses = ConcurrentHashMap.newKeySet();

        /** Records a class that has or produces the name. This runs for all classes before {@link #giveWay} runs. */
        @Enhancement(types = Object.class, withSubtypes = true)
        @Priority(1)
        public void recordDeclaration(ClassInfo type) {
            Modules.load(type.name()).filter(AtBuildTime::declaresTheName).ifPresent(declaringClasses::add);
        }

        /** Uses reflection, because {@link ClassInfo} cannot list the members of a class whose supertype is absent. */
        private static boolean declaresTheName(Class<?> type) {
            try {
                return hasTheName(List.of(type.getAnnotations()), type.getSimpleName())
                        || Stream.of(type.getDeclaredFields()).anyMatch(AtBuildTime::producesTheName)
                        || Stream.of(type.getDeclaredMethods()).anyMatch(AtBuildTime::producesTheName);
            } catch (LinkageError | AnnotationFormatError | TypeNotPresentException unreadable) {
                // The class needs an absent library. If it produces the name, Quarkus prefers it to the default bean.
                return false;
            }
        }

        private static <M extends Member & AnnotatedElement> boolean producesTheName(M member) {
            return member.isAnnotationPresent(Produces.class)
                    && hasTheName(List.of(member.getAnnotations()), member.getName());
        }

        /**
         * Makes the form a default bean, to which Quarkus prefers any other bean with the same name. Qute rejects even
         * such a pair of beans, so the form also loses its name if another class declares it.
         */
        @Enhancement(types = IdempotentForm.class)
        public void giveWay(ClassConfig form) {
            Quarkus.defaultBeanAnnotation().ifPresent(form::addAnnotation);
            if (declaringClasses.size() > 1) {
                form.removeAnnotation(annotation -> annotation.name().equals(Named.class.getName()));
            }
        }
    }
}
