// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.provider;

import java.lang.annotation.Annotation;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.interceptor.InterceptorBinding;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;

/**
 * Proves that a response filter only sets headers, as for CORS, and so is repeatable without a declaration. Each of its
 * calls must be in a closed list, which reaches neither the entity nor a request property nor a bean. It may read only
 * constants, so the resource method cannot leave it a flag. A filter that does anything else is not proved, however
 * harmless it is. Do not let the list grow by reasoning about what other code does.
 */
public final class HeaderFilter {
    private static final Pattern CALLS = Pattern.compile("""
              jakarta/ws/rs/container/ContainerRequestContext  \\.(getHeaderString|getHeaders|getMethod|getUriInfo)
            | jakarta/ws/rs/container/ContainerResponseContext \\.(getHeaderString|getHeaders|getStatus)
            | jakarta/ws/rs/core/MultivaluedMap                \\.(add|addAll|putSingle|containsKey|getFirst)
            | jakarta/ws/rs/core/UriInfo                       \\.getPath
            | java/lang/String                                 \\.\\w+
            | java/lang/(Boolean|Integer|Long)                 \\.valueOf
            | java/util/(List|Set)                             \\.(of|contains)""", Pattern.COMMENTS);

    /** Any other annotation, except for a name binding, may add an interceptor or a state for each request. */
    private static final Pattern ANNOTATIONS = Pattern.compile("jakarta\\.(ws\\.rs\\.[\\w.]+|inject\\.Singleton"
            + "|annotation\\.(Priority|PostConstruct)|enterprise\\.context\\.(ApplicationScoped|Dependent))");

    private static final Set<Class<?>> ROLES = Set.of(ContainerRequestFilter.class, ContainerResponseFilter.class);
    private static final String SETTING = "org.eclipse.microprofile.config.inject.ConfigProperty";
    private static final String FILTER = MethodType.methodType(
                    void.class, ContainerRequestContext.class, ContainerResponseContext.class)
            .descriptorString();

    private final Class<?> type;
    private final ClassModel file;
    private final Set<String> visited = new HashSet<>();

    private HeaderFilter(Class<?> type, ClassModel file) {
        this.type = type;
        this.file = file;
    }

    public static boolean isProved(Class<?> type) {
        if (!ContainerResponseFilter.class.isAssignableFrom(type)) {
            return false;
        }
        try {
            return runsOnlyOwnCode(type)
                    && ClassFiles.parse(type)
                            .filter(file -> new HeaderFilter(type, file).isListed("filter", FILTER))
                            .isPresent();
        } catch (RuntimeException | LinkageError _) {
            return false;
        }
    }

    private static boolean runsOnlyOwnCode(Class<?> type) {
        return type.getSuperclass() == Object.class
                && ROLES.containsAll(List.of(type.getInterfaces()))
                && Stream.concat(Stream.of(type), Stream.of(type.getDeclaredMethods()))
                        .flatMap(HeaderFilter::annotationsOf)
                        .allMatch(mark -> ANNOTATIONS.matcher(mark.getName()).matches()
                                || (mark.isAnnotationPresent(NameBinding.class)
                                        && !mark.isAnnotationPresent(InterceptorBinding.class)));
    }

    private static Stream<Class<?>> annotationsOf(AnnotatedElement element) {
        return Stream.of(element.getAnnotations()).map(Annotation::annotationType);
    }

    /** Returns whether the filter's class has this method, and whether all that the method does is listed. */
    private boolean isListed(String name, String descriptor) {
        return !visited.add(name + descriptor)
                || file.methods().stream()
                        .filter(method -> method.methodName().equalsString(name))
                        .filter(method -> method.methodType().equalsString(descriptor))
                        .map(MethodModel::code)
                        .anyMatch(code ->
                                code.isPresent() && code.get().elementStream().allMatch(this::isListed));
    }

    private boolean isListed(CodeElement step) {
        return switch (step) {
            case InvokeInstruction call
            when call.owner().equals(file.thisClass()) ->
                isListed(call.name().stringValue(), call.type().stringValue());
            case InvokeInstruction call ->
                CALLS.matcher(call.owner().asInternalName() + '.' + call.name().stringValue())
                        .matches();
            case InvokeDynamicInstruction site ->
                site.bootstrapMethod().owner().descriptorString().equals("Ljava/lang/invoke/StringConcatFactory;");
            case FieldInstruction field ->
                (field.opcode() == Opcode.GETFIELD || field.opcode() == Opcode.GETSTATIC)
                        && field.owner().equals(file.thisClass())
                        && isConstant(field.name().stringValue());
            case NewObjectInstruction _, ThrowInstruction _, MonitorInstruction _ -> false;
            // The other instructions only compute with the method's own variables.
            default -> true;
        };
    }

    private boolean isConstant(String name) {
        try {
            Field field = type.getDeclaredField(name);
            boolean isFinal = Modifier.isFinal(field.getModifiers());
            if (field.getType() == String.class || field.getType().isPrimitive()) {
                return isFinal || annotationsOf(field).map(Class::getName).anyMatch(SETTING::equals);
            }
            boolean isStatic = Modifier.isStatic(field.getModifiers());
            return isFinal && isStatic && field.trySetAccessible() && isImmutable(field.get(null));
        } catch (ReflectiveOperationException _) {
            return false;
        }
    }

    /** A collection that {@code of} has made is its own copy. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isImmutable(Object value) {
        return switch (value) {
            case Set<?> set -> Set.copyOf(set) == set && set.stream().allMatch(String.class::isInstance);
            case List<?> list -> List.copyOf(list) == list && list.stream().allMatch(String.class::isInstance);
            default -> false;
        };
    }
}
