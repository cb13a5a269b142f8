// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.deployment;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.TransactionBoundary;
import io.idempotent.internal.operation.TransactionRules;
import io.idempotent.internal.operation.TransactionRules.Start;
import io.idempotent.internal.platform.Mutiny;
import io.idempotent.internal.platform.RestResponses;
import io.idempotent.internal.platform.ServerNames;
import io.idempotent.internal.settings.Settings.Rollback;
import io.idempotent.internal.types.ClassFile;
import io.idempotent.internal.types.DeclaredTypes;
import io.idempotent.internal.types.PerClass;
import io.idempotent.spi.Binding;

/**
 * A method of a bean, and what its types and annotations tell. Annotations are compared by name, since the specifications
 * that they belong to need not be there. An inherited method that two bean classes share is two methods.
 *
 * @param method the method
 * @param beanClass the class of the bean
 */
public record BeanMethod(Method method, Class<?> beanClass) {
    private static final Set<Type> STAGES = Set.of(CompletionStage.class, CompletableFuture.class);

    private static final String HTTP_METHOD = "jakarta.ws.rs.HttpMethod";
    private static final Set<String> READING =
            Set.of("jakarta.ws.rs.GET", "jakarta.ws.rs.HEAD", "jakarta.ws.rs.OPTIONS");
    private static final String PATH = "jakarta.ws.rs.Path";
    private static final String SUSPENDED = "jakarta.ws.rs.container.Suspended";
    private static final String COROUTINE = "kotlin.coroutines.Continuation";
    private static final String EVENT_SINK = "jakarta.ws.rs.sse.SseEventSink";
    private static final String SERVLET_RESPONSE = "jakarta.servlet.http.HttpServletResponse";
    private static final Set<String> SERVLET_REQUESTS =
            Set.of("jakarta.servlet.http.HttpServletRequest", "jakarta.servlet.ServletRequest");
    private static final Set<String> READERS = Set.of("getInputStream", "getReader");
    private static final String RESPONSE = "jakarta.ws.rs.core.Response";
    private static final Set<String> REBUILT_RESPONSES = Set.of(RESPONSE, RestResponses.TYPE);

    /** Not cookies, which are for the first client alone. */
    private static final Pattern RESPONDING = Pattern.compile("get(Writer|OutputStream)|send.*|set.*|add.*Header");

    private static final String TRANSACTIONAL = "jakarta.transaction.Transactional";
    private static final String ATTRIBUTE = "jakarta.ejb.TransactionAttribute";
    private static final String MANAGEMENT = "jakarta.ejb.TransactionManagement";
    private static final String MESSAGE_DRIVEN = "jakarta.ejb.MessageDriven";
    private static final Set<String> EJBS =
            Set.of("jakarta.ejb.Stateless", "jakarta.ejb.Stateful", "jakarta.ejb.Singleton", MESSAGE_DRIVEN);

    /** The checks of each method ask for those of its class many times. */
    private static final PerClass<List<Annotation>> OF_CLASS = new PerClass<>(BeanMethod::withCarried);

    /** Reflection copies all methods of a class each time. */
    private static final PerClass<List<Method>> DECLARED = new PerClass<>(type -> List.of(type.getDeclaredMethods()));

    /** The names of the annotations on elements, and of those that they carry, as stereotypes do. */
    static Set<String> annotations(AnnotatedElement... elements) {
        return present(elements)
                .map(annotation -> annotation.annotationType().getName())
                .collect(Collectors.toSet());
    }

    /** Element by element, those on it before those that they carry, at whatever depth. */
    private static Stream<Annotation> present(AnnotatedElement... elements) {
        return Arrays.stream(elements)
                .flatMap(element ->
                        (element instanceof Class<?> type ? OF_CLASS.get(type) : withCarried(element)).stream());
    }

    private static List<Annotation> withCarried(AnnotatedElement element) {
        Map<Class<?>, Annotation> found = new LinkedHashMap<>();
        Deque<AnnotatedElement> open = new ArrayDeque<>(List.of(element));
        while (!open.isEmpty()) {
            for (Annotation annotation : open.remove().getAnnotations()) {
                Class<? extends Annotation> type = annotation.annotationType();
                if (!type.getPackageName().equals("java.lang.annotation")
                        && found.putIfAbsent(type, annotation) == null) {
                    open.add(type);
                }
            }
        }
        return List.copyOf(found.values());
    }

    /**
     * Whether a method comes from the platform, as {@code toString} and {@code Consumer.andThen}: an annotation on a class does not
     * mean it, though some containers intercept it.
     */
    public static boolean isOfPlatform(Method method) {
        return switch (method.getName()) {
            case "toString", "hashCode", "clone", "finalize" -> method.getParameterCount() == 0;
            case "equals" -> method.getParameterCount() == 1 && method.getParameterTypes()[0] == Object.class;
            default ->
                method.isDefault() && method.getDeclaringClass().getName().matches("(java|javax|jakarta)\\..*");
        };
    }

    /** A subclass may be generated, or replace its bean. {@link SharedOperations} reports any other. */
    boolean isSame(BeanMethod other) {
        return method.equals(other.method)
                && (beanClass.isAssignableFrom(other.beanClass) || other.beanClass.isAssignableFrom(beanClass));
    }

    /**
     * The method as it was written, if this one is the compiler's: it overrides one of a generic superclass whose result is of
     * another type, and some containers intercept it.
     */
    public BeanMethod written() {
        Class<?> owner = method.getDeclaringClass();
        return !method.isBridge()
                ? this
                : DeclaredTypes.hierarchy(owner).stream()
                        .flatMap(type -> DeclaredTypes.methods(type).stream())
                        .filter(this::overrides)
                        .flatMap(general -> DeclaredTypes.hierarchy(owner).stream()
                                .flatMap(type -> DeclaredTypes.methods(type).stream())
                                .filter(other -> other.getName().equals(method.getName())
                                        && Arrays.equals(other.getParameterTypes(), parameters(general, owner))))
                        .findFirst()
                        .map(found -> new BeanMethod(found, beanClass))
                        .orElse(this);
    }

    private boolean overrides(Method other) {
        return other.getName().equals(method.getName())
                && Arrays.equals(other.getParameterTypes(), method.getParameterTypes());
    }

    /** With what a class gives for the type variables of its superclasses. */
    private static Class<?>[] parameters(Method general, Class<?> owner) {
        return Arrays.stream(general.getGenericParameterTypes())
                .map(type -> DeclaredTypes.raw(DeclaredTypes.resolved(type, owner)))
                .toArray(Class<?>[]::new);
    }

    /** Whether the result comes later than the method's return. */
    public boolean isAsync() {
        Type declared = method.getGenericReturnType();
        return STAGES.contains(declared instanceof ParameterizedType generic ? generic.getRawType() : declared)
                || Mutiny.returnsUni(method);
    }

    /** The type of what a duplicate gets, with what the bean class gives for the type variables of its superclass. */
    public Type result() {
        Type declared = DeclaredTypes.resolved(method.getGenericReturnType(), beanClass);
        if (!isAsync()) {
            return declared;
        }
        return declared instanceof ParameterizedType generic ? generic.getActualTypeArguments()[0] : Object.class;
    }

    /** Whether the result is an HTTP response in itself. */
    boolean returnsResponse() {
        return result() instanceof Class<?> type
                && DeclaredTypes.superclasses(type).stream()
                        .anyMatch(each -> each.getName().equals(RESPONSE));
    }

    /** Whether a response that is built anew can take the place of the result. */
    boolean returnsPlainResponse() {
        return REBUILT_RESPONSES.contains(DeclaredTypes.raw(result()).getName());
    }

    /** Whether it serves requests itself. */
    public boolean servesRequests() {
        return anyOverridden(overridden -> annotations(overridden).contains(HTTP_METHOD));
    }

    /** Whether it names the object that serves requests: it runs before any filter knows what will be called. */
    boolean isLocator() {
        return !servesRequests()
                && anyOverridden(overridden -> annotations(overridden).contains(PATH));
    }

    /** Whether it serves requests that need a key: those that only read need none. */
    public boolean needsKey() {
        return anyOverridden(overridden -> {
            Set<String> names = annotations(overridden);
            return names.contains(HTTP_METHOD) && Collections.disjoint(names, READING);
        });
    }

    /**
     * Whether it stands beside the methods that need a key. An annotation on the class whose key comes with a request means
     * those alone.
     */
    public boolean isHelper() {
        return !needsKey()
                && !isLocator()
                && Binding.find(method, beanClass)
                        .filter(found -> !found.isOnMethod()
                                && !found.annotation().type().isFromArguments())
                        .isPresent();
    }

    /** Whether another thread responds to the request. */
    public boolean isSuspended() {
        return anyOverridden(
                overridden -> annotations(overridden.getParameters()).contains(SUSPENDED));
    }

    /** Whether it is a suspend function of Kotlin. */
    boolean isCoroutine() {
        return takes(COROUTINE);
    }

    /** Whether it sends events, or other pieces, instead of a response. */
    boolean sendsEvents() {
        Type result = result();
        return takes(EVENT_SINK)
                || ((result instanceof ParameterizedType generic ? generic.getRawType() : result)
                                instanceof Class<?> type
                        && DeclaredTypes.superclasses(type).stream()
                                .anyMatch(each -> each.getName().equals(ServerNames.CHUNKED_OUTPUT)));
    }

    /** Whether it can respond without JAX-RS, by an argument, or does so by a field. */
    boolean respondsByServlet() {
        return takes(SERVLET_RESPONSE)
                || calls().anyMatch(called -> called.owner().equals(SERVLET_RESPONSE)
                        && RESPONDING.matcher(called.name()).matches());
    }

    /** Whether it reads the body of its request past JAX-RS. */
    boolean readsByServlet() {
        return calls().anyMatch(called -> SERVLET_REQUESTS.contains(called.owner()) && READERS.contains(called.name()));
    }

    /** What it calls, itself or by other methods of its class. */
    Stream<ClassFile.Signature> calls() {
        Class<?> type = method.getDeclaringClass();
        List<ClassFile.Code> code = ClassFile.of(type.getName(), type.getClassLoader())
                .map(ClassFile::code)
                .orElse(List.of());
        List<ClassFile.Code> reached = new ArrayList<>(code.stream()
                .filter(one -> UninterceptedCalls.isOf(one.method(), method))
                .toList());
        for (int i = 0; i < reached.size(); i++) {
            Set<ClassFile.Signature> calls = reached.get(i).calls();
            reached.addAll(code.stream()
                    .filter(one -> calls.contains(one.method()) && !reached.contains(one))
                    .toList());
        }
        return reached.stream().flatMap(one -> one.calls().stream());
    }

    private boolean takes(String name) {
        return Arrays.stream(method.getParameterTypes())
                .anyMatch(type -> type.getName().equals(name));
    }

    /** JAX-RS annotations are inherited from an overridden or implemented method, also of a generic type. */
    private boolean anyOverridden(Predicate<Method> asked) {
        return declarations().anyMatch(asked);
    }

    /** The method, and those that it overrides or implements. */
    Stream<Method> declarations() {
        Class<?> owner = method.getDeclaringClass();
        return DeclaredTypes.hierarchy(owner).stream()
                .flatMap(type -> DECLARED.get(type).stream())
                .filter(other -> overrides(other)
                        || (other.getName().equals(method.getName())
                                && Arrays.equals(parameters(other, owner), method.getParameterTypes())));
    }

    /** In which transaction the business logic runs: what a stage stands for runs in none. */
    public TransactionBoundary transactionOfMethod() {
        return isAsync() ? TransactionBoundary.NOT_SUPPORTED : transaction();
    }

    /** In which transaction the container runs the method. */
    public TransactionBoundary transaction() {
        return switch (attribute()) {
            case "REQUIRED", "MANDATORY" -> TransactionBoundary.REQUIRED;
            case "REQUIRES_NEW" -> TransactionBoundary.REQUIRES_NEW;
            case "SUPPORTS" -> TransactionBoundary.CALLERS;
            default -> TransactionBoundary.NOT_SUPPORTED;
        };
    }

    /** The name that Jakarta Transactions and EJB have for it. */
    private String attribute() {
        if (!isEjb()) {
            return value(TRANSACTIONAL, method)
                    .or(() -> value(
                            TRANSACTIONAL, DeclaredTypes.superclasses(beanClass).toArray(AnnotatedElement[]::new)))
                    .orElse("SUPPORTS");
        }
        return isManagedByItself()
                ? "NOT_SUPPORTED"
                : value(ATTRIBUTE, method, method.getDeclaringClass(), beanClass)
                        .orElse("REQUIRED");
    }

    /**
     * Whether there is always a transaction already when a call is intercepted, and the method is a part of it: that of an
     * EJB has begun before any interceptor runs.
     */
    boolean alwaysJoins() {
        return attribute().equals("MANDATORY") || (attribute().equals("REQUIRED") && isEjb());
    }

    /** When its transaction begins, and what rolls it back. */
    public TransactionRules transactionRules(Rollback rollback) {
        return new TransactionRules(
                transactionStart(), TransactionRules.errors(transaction()), exceptions("dontRollbackOn"), rollback);
    }

    private Start transactionStart() {
        if (!isEjb()) {
            return Start.BETWEEN_INTERCEPTORS;
        }
        return switch (attribute()) {
            case "REQUIRES_NEW" -> Start.FOR_EACH_CALL;
            case "REQUIRED" -> isMessageDriven(beanClass) ? Start.FOR_EACH_CALL : Start.UNLESS_CALLER_HAS_ONE;
            default -> Start.BETWEEN_INTERCEPTORS;
        };
    }

    /** The bean class may be a generated subclass, which does not inherit the annotation. */
    public static boolean isMessageDriven(Class<?> beanClass) {
        return DeclaredTypes.superclasses(beanClass).stream()
                .anyMatch(type -> annotations(type).contains(MESSAGE_DRIVEN));
    }

    List<Class<?>> rollbackOn() {
        return exceptions("rollbackOn");
    }

    /** An attribute of the {@code @Transactional} that applies. */
    private List<Class<?>> exceptions(String attribute) {
        return Stream.concat(
                        present(method),
                        present(DeclaredTypes.superclasses(beanClass).toArray(AnnotatedElement[]::new)))
                .filter(annotation -> annotation.annotationType().getName().equals(TRANSACTIONAL))
                .findFirst()
                .map(annotation -> List.<Class<?>>of((Class<?>[]) read(annotation, attribute)))
                .orElse(List.of());
    }

    private boolean isManagedByItself() {
        return value(MANAGEMENT, beanClass).filter("BEAN"::equals).isPresent();
    }

    boolean isEjb() {
        return isEjb(beanClass);
    }

    /** Whether annotations make a class a session bean or a message-driven bean. */
    public static boolean isEjb(Class<?> beanClass) {
        return DeclaredTypes.superclasses(beanClass).stream()
                .flatMap(type -> annotations(type).stream())
                .anyMatch(EJBS::contains);
    }

    /** The value of an annotation on the first element that has it, directly or on a stereotype there. */
    static Optional<String> value(String name, AnnotatedElement... elements) {
        return present(elements)
                .filter(annotation -> annotation.annotationType().getName().equals(name))
                .map(annotation -> read(annotation, "value"))
                .map(value -> value instanceof Object[] values ? Arrays.toString(values) : value.toString())
                .findFirst();
    }

    private static Object read(Annotation annotation, String attribute) {
        try {
            return annotation.annotationType().getMethod(attribute).invoke(annotation);
        } catch (ReflectiveOperationException unreadable) {
            throw new IllegalStateException("Unreadable annotation " + annotation.annotationType(), unreadable);
        }
    }
}
