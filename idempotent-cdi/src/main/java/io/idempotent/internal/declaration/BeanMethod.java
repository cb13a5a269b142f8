// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.declaration;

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
import io.idempotent.internal.protocol.operation.TransactionRules;
import io.idempotent.internal.protocol.operation.TransactionRules.Start;
import io.idempotent.internal.server.ServerNames;
import io.idempotent.internal.server.ejb.ApplicationExceptions;
import io.idempotent.internal.server.ejb.EjbDescriptor;
import io.idempotent.internal.server.quarkus.Mutiny;
import io.idempotent.internal.server.quarkus.RestResponses;
import io.idempotent.internal.support.settings.Binding;
import io.idempotent.internal.support.types.ClassFile;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.PerClass;

/**
 * A method of a bean class, with queries about its types and annotations. Annotations are compared by name, because the
 * APIs that define them may not be on the class path. If two bean classes inherit the same method, each has its own
 * {@code BeanMethod}.
 *
 * @param method the method, which the bean class declares or inherits
 * @param beanClass the class of the bean
 */
public record BeanMethod(Method method, Class<?> beanClass) {
    private static final Set<Type> STAGES = Set.of(CompletionStage.class, CompletableFuture.class);

    private static final String HTTP_METHOD = "jakarta.ws.rs.HttpMethod";
    private static final Set<String> READING =
            Set.of("jakarta.ws.rs.GET", "jakarta.ws.rs.HEAD", "jakarta.ws.rs.OPTIONS");
    private static final String PATH = "jakarta.ws.rs.Path";
    private static final String SUSPENDED = "jakarta.ws.rs.container.Suspended";
    private static final String CONCURRENCY_ASYNCHRONOUS = "jakarta.enterprise.concurrent.Asynchronous";
    private static final String COROUTINE = "kotlin.coroutines.Continuation";
    private static final String EVENT_SINK = "jakarta.ws.rs.sse.SseEventSink";
    private static final String SERVLET_RESPONSE = "jakarta.servlet.http.HttpServletResponse";
    private static final Set<String> SERVLET_REQUESTS =
            Set.of("jakarta.servlet.http.HttpServletRequest", "jakarta.servlet.ServletRequest");
    private static final Set<String> READERS = Set.of("getInputStream", "getReader");
    private static final String RESPONSE = "jakarta.ws.rs.core.Response";
    private static final Set<String> REBUILT_RESPONSES = Set.of(RESPONSE, RestResponses.TYPE);

    /**
     * Matches the methods of {@code HttpServletResponse} that write the response's status, headers or body. {@code addCookie}
     * is left out, because a cookie is often meant for the first client alone.
     */
    private static final Pattern RESPONDING = Pattern.compile("get(Writer|OutputStream)|send.*|set.*|add.*Header");

    public static final String TRANSACTIONAL = "jakarta.transaction.Transactional";
    private static final String ATTRIBUTE = "jakarta.ejb.TransactionAttribute";
    private static final String MANAGEMENT = "jakarta.ejb.TransactionManagement";
    private static final String MESSAGE_DRIVEN = "jakarta.ejb.MessageDriven";
    private static final Set<String> EJBS =
            Set.of("jakarta.ejb.Stateless", "jakarta.ejb.Stateful", "jakarta.ejb.Singleton", MESSAGE_DRIVEN);

    /** Caches the annotations of each class, because the checks of every method read them many times. */
    private static final PerClass<List<Annotation>> OF_CLASS = new PerClass<>(BeanMethod::withCarried);

    /**
     * Returns the class names of the annotations on the elements, including meta-annotations such as those on a
     * stereotype.
     */
    public static Set<String> annotations(AnnotatedElement... elements) {
        return findAnnotations(elements)
                .map(annotation -> annotation.annotationType().getName())
                .collect(Collectors.toSet());
    }

    /**
     * Returns the annotations of each element in turn. For each element, its direct annotations come first, followed by
     * their meta-annotations at any depth.
     */
    private static Stream<Annotation> findAnnotations(AnnotatedElement... elements) {
        return Arrays.stream(elements)
                .flatMap(element ->
                        (element instanceof Class<?> type ? OF_CLASS.get(type) : withCarried(element)).stream());
    }

    /**
     * Returns the annotations and meta-annotations of the method, the bean class and its superclasses. Of each type, only
     * the one nearest to the method is returned.
     */
    public List<Annotation> nearestAnnotations() {
        AnnotatedElement[] classes = DeclaredTypes.superclasses(beanClass).toArray(AnnotatedElement[]::new);
        Map<Class<?>, Annotation> nearest = new LinkedHashMap<>();
        Stream.concat(findAnnotations(method), findAnnotations(classes))
                .forEach(annotation -> nearest.putIfAbsent(annotation.annotationType(), annotation));
        return List.copyOf(nearest.values());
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
     * Returns whether the method is defined by Java or Jakarta EE, for example {@code toString} or
     * {@code Consumer.andThen}. A class-level {@code @Idempotent} does not apply to such methods, although some
     * containers intercept them.
     */
    public static boolean isOfPlatform(Method method) {
        return switch (method.getName()) {
            case "toString", "hashCode", "clone", "finalize" -> method.getParameterCount() == 0;
            case "equals" -> method.getParameterCount() == 1 && method.getParameterTypes()[0] == Object.class;
            default ->
                method.isDefault() && method.getDeclaringClass().getName().matches("(java|javax|jakarta)\\..*");
        };
    }

    /**
     * Returns whether both objects stand for the same method of the same bean. A subclass of the bean class counts as
     * the same bean, because the container may have generated the subclass, or the subclass may replace the original
     * bean. If a subclass is really a separate bean, {@code SharedOperations} reports it.
     */
    public boolean isSame(BeanMethod other) {
        return method.equals(other.method)
                && (beanClass.isAssignableFrom(other.beanClass) || other.beanClass.isAssignableFrom(beanClass));
    }

    /**
     * Returns the method from the source code if this method is a bridge method, and otherwise this method. The
     * compiler generates a bridge method for an override of a generic method. The bridge can have another return type,
     * and some containers intercept the bridge.
     */
    public BeanMethod resolveBridge() {
        if (!method.isBridge()) {
            return this;
        }
        Class<?> owner = method.getDeclaringClass();
        return DeclaredTypes.methodsInHierarchy(owner)
                .filter(this::overrides)
                .flatMap(generic -> implementationsOf(generic, owner))
                .findFirst()
                .map(found -> new BeanMethod(found, beanClass))
                .orElse(this);
    }

    /** Returns the methods that have the generic method's parameters, once the owner's type arguments are applied. */
    private Stream<Method> implementationsOf(Method generic, Class<?> owner) {
        return DeclaredTypes.methodsInHierarchy(owner)
                .filter(other -> other.getName().equals(method.getName()))
                .filter(other -> Arrays.equals(other.getParameterTypes(), DeclaredTypes.parameters(generic, owner)));
    }

    private boolean overrides(Method other) {
        return other.getName().equals(method.getName())
                && Arrays.equals(other.getParameterTypes(), method.getParameterTypes());
    }

    /**
     * Returns whether the method delivers its result asynchronously, in a {@code CompletionStage}, a
     * {@code CompletableFuture} or a {@code Uni}.
     */
    public boolean isAsync() {
        Type declared = method.getGenericReturnType();
        return STAGES.contains(declared instanceof ParameterizedType generic ? generic.getRawType() : declared)
                || Mutiny.returnsUni(method);
    }

    /**
     * Returns the type of the result that is replayed to a duplicate call. Type variables are resolved as the bean
     * class binds them. For an asynchronous method, this is the type of the value that it completes with.
     */
    public Type result() {
        Type declared = DeclaredTypes.resolved(method.getGenericReturnType(), beanClass);
        if (!isAsync()) {
            return declared;
        }
        return declared instanceof ParameterizedType generic ? generic.getActualTypeArguments()[0] : Object.class;
    }

    /** Returns whether the result type is the JAX-RS {@code Response} or a subclass of it. */
    public boolean returnsResponse() {
        return result() instanceof Class<?> type
                && DeclaredTypes.superclasses(type).stream()
                        .anyMatch(each -> each.getName().equals(RESPONSE));
    }

    /**
     * Returns whether the result type is exactly one of the response classes, such as the JAX-RS {@code Response}, that
     * the library can rebuild for a replay. The result is false for a subclass, because the rebuilt response would not
     * be an instance of it.
     */
    public boolean returnsPlainResponse() {
        return REBUILT_RESPONSES.contains(DeclaredTypes.raw(result()).getName());
    }

    /**
     * Returns whether this is a JAX-RS resource method, that is, whether it has an annotation such as {@code @POST}.
     */
    public boolean servesRequests() {
        return anyOverridden(overridden -> annotations(overridden).contains(HTTP_METHOD));
    }

    /**
     * Returns whether this is a JAX-RS sub-resource locator. A locator returns the object that serves the request, so
     * it runs before any filter knows which resource method will be called.
     */
    public boolean isLocator() {
        return !servesRequests()
                && anyOverridden(overridden -> annotations(overridden).contains(PATH));
    }

    /**
     * Returns whether this is a resource method whose requests need an idempotency key. GET, HEAD and OPTIONS requests
     * only read, and need none.
     */
    public boolean needsKey() {
        return anyOverridden(overridden -> {
            Set<String> names = annotations(overridden);
            return names.contains(HTTP_METHOD) && Collections.disjoint(names, READING);
        });
    }

    /**
     * Returns whether the class has an {@code @Idempotent} annotation that does not apply to this method. If a
     * class-level annotation takes its key from the HTTP request, it applies only to resource methods that need a key,
     * and to sub-resource locators. All other methods are exempt, unless they have their own annotation.
     */
    public boolean isExemptFromClassAnnotation() {
        return !needsKey()
                && !isLocator()
                && Binding.find(method, beanClass)
                        .filter(found -> !found.isOnMethod() && found.isForRequests())
                        .isPresent();
    }

    /**
     * Returns whether the method has a {@code @Suspended} parameter, with which another thread can send the response.
     */
    public boolean isSuspended() {
        return anyOverridden(
                overridden -> annotations(overridden.getParameters()).contains(SUSPENDED));
    }

    /** Returns whether the method has a schedule in the attribute {@code runAt}, which Jakarta Concurrency 3.1 has added. */
    public boolean isScheduledByConcurrency() {
        return findAnnotations(method, beanClass)
                .filter(annotation -> annotation.annotationType().getName().equals(CONCURRENCY_ASYNCHRONOUS))
                .filter(annotation -> Stream.of(annotation.annotationType().getMethods())
                        .anyMatch(attribute -> attribute.getName().equals("runAt")))
                .anyMatch(annotation -> ((Object[]) read(annotation, "runAt")).length > 0);
    }

    /** Returns whether the method is a Kotlin {@code suspend} function. */
    public boolean isCoroutine() {
        return takes(COROUTINE);
    }

    /** Returns whether the method streams server-sent events or chunks instead of returning a single response. */
    public boolean sendsEvents() {
        Type result = result();
        return takes(EVENT_SINK)
                || ((result instanceof ParameterizedType generic ? generic.getRawType() : result)
                                instanceof Class<?> type
                        && DeclaredTypes.superclasses(type).stream()
                                .anyMatch(each -> each.getName().equals(ServerNames.CHUNKED_OUTPUT)));
    }

    /** Returns whether the method bypasses JAX-RS, and writes a status, a header or a body to the {@code HttpServletResponse}. */
    public boolean respondsByServlet() {
        return calls().anyMatch(called -> called.owner().equals(SERVLET_RESPONSE)
                && RESPONDING.matcher(called.name()).matches());
    }

    /** Returns whether the method bypasses JAX-RS and reads the request body from the servlet request. */
    public boolean readsByServlet() {
        return calls().anyMatch(called -> SERVLET_REQUESTS.contains(called.owner()) && READERS.contains(called.name()));
    }

    /**
     * Returns the methods that this method calls, directly or through other methods of its class, according to the
     * class file.
     */
    public Stream<ClassFile.Signature> calls() {
        return code().flatMap(one -> one.calls().stream());
    }

    /** Returns the code of this method, and of the methods of its class that it calls directly or indirectly. */
    public Stream<ClassFile.Code> code() {
        Class<?> type = method.getDeclaringClass();
        List<ClassFile.Code> code = ClassFile.of(type.getName(), type.getClassLoader())
                .map(ClassFile::code)
                .orElse(List.of());
        List<ClassFile.Code> reached = new ArrayList<>(
                code.stream().filter(one -> one.method().isOf(method)).toList());
        for (int i = 0; i < reached.size(); i++) {
            Set<ClassFile.Signature> calls = reached.get(i).calls();
            reached.addAll(code.stream()
                    .filter(one -> calls.contains(one.method()) && !reached.contains(one))
                    .toList());
        }
        return reached.stream();
    }

    /** Returns the types of the parameters, with type variables resolved as the bean class binds them. */
    public Stream<Class<?>> parameterTypes() {
        return Arrays.stream(DeclaredTypes.parameters(method, beanClass));
    }

    private boolean takes(String name) {
        return Arrays.stream(method.getParameterTypes())
                .anyMatch(type -> type.getName().equals(name));
    }

    /**
     * Returns whether this method, or a method that it overrides or implements, matches the predicate. JAX-RS
     * annotations are inherited from those methods, also from the methods of a generic supertype.
     */
    private boolean anyOverridden(Predicate<Method> asked) {
        return declarations().anyMatch(asked);
    }

    /** Returns this method and all methods that it overrides or implements. */
    public Stream<Method> declarations() {
        return DeclaredTypes.declarations(method);
    }

    /**
     * Returns the kind of transaction in which the business logic runs. The work of an asynchronous method runs in no
     * transaction, whatever the method's annotations declare.
     */
    public TransactionBoundary businessLogicTransaction() {
        return isAsync() ? TransactionBoundary.NOT_SUPPORTED : transaction();
    }

    /** Returns the kind of transaction in which the container invokes the method, according to its annotations. */
    public TransactionBoundary transaction() {
        return switch (attribute()) {
            case "REQUIRED", "MANDATORY" -> TransactionBoundary.REQUIRED;
            case "REQUIRES_NEW" -> TransactionBoundary.REQUIRES_NEW;
            case "SUPPORTS" -> TransactionBoundary.CALLERS;
            default -> TransactionBoundary.NOT_SUPPORTED;
        };
    }

    /**
     * Returns the name of the method's transaction attribute, such as {@code REQUIRED}. Jakarta Transactions and EJB
     * use the same names.
     */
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
     * Returns whether the method always runs in a transaction that began before the call was intercepted. That is true
     * of {@code MANDATORY}, and of {@code REQUIRED} on an EJB, whose container begins the transaction before any
     * interceptor runs.
     */
    public boolean alwaysJoins() {
        return needsCallersTransaction() || (attribute().equals("REQUIRED") && isEjb());
    }

    /** Returns whether the method runs only in its caller's transaction, and never begins its own. */
    boolean needsCallersTransaction() {
        return attribute().equals("MANDATORY");
    }

    /** Returns the rules for when the method's transaction begins and which exceptions roll it back. */
    public TransactionRules transactionRules() {
        return new TransactionRules(
                        transactionStart(),
                        TransactionRules.errors(transaction()),
                        exceptions("dontRollbackOn"),
                        isEjb()
                                ? new ApplicationExceptions(EjbDescriptor.of(beanClass))
                                : ApplicationExceptions.ANNOTATED)
                .withContainerRollbackOn(exceptions("rollbackOn"));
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

    /**
     * Returns whether the class or a superclass has {@code @MessageDriven}. The bean class may be a generated subclass,
     * which does not inherit the annotation.
     */
    public static boolean isMessageDriven(Class<?> beanClass) {
        return DeclaredTypes.superclasses(beanClass).stream()
                .anyMatch(type -> annotations(type).contains(MESSAGE_DRIVEN));
    }

    /**
     * Returns the exception classes in {@code rollbackOn} or {@code dontRollbackOn} of the {@code @Transactional}
     * annotation that applies to the method.
     */
    private List<Class<?>> exceptions(String attribute) {
        Optional<Annotation> nearest = nearestAnnotations().stream()
                .filter(annotation -> annotation.annotationType().getName().equals(TRANSACTIONAL))
                .findFirst();
        return nearest.map(annotation -> List.<Class<?>>of((Class<?>[]) read(annotation, attribute)))
                .orElse(List.of());
    }

    private boolean isManagedByItself() {
        return value(MANAGEMENT, beanClass).filter("BEAN"::equals).isPresent();
    }

    public boolean isEjb() {
        return isEjb(beanClass);
    }

    /** Returns whether the class or a superclass is annotated as a session bean or a message-driven bean. */
    public static boolean isEjb(Class<?> beanClass) {
        return DeclaredTypes.superclasses(beanClass).stream()
                .flatMap(type -> annotations(type).stream())
                .anyMatch(EJBS::contains);
    }

    /**
     * Returns the {@code value} attribute of the named annotation as a string. It is read from the first element that
     * has the annotation, directly or through a stereotype.
     */
    public static Optional<String> value(String name, AnnotatedElement... elements) {
        return findAnnotations(elements)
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
