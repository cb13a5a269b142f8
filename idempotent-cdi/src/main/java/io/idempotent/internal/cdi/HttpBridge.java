// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.function.Supplier;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;

import io.idempotent.AnonymousAccess;
import io.idempotent.Durability;
import io.idempotent.KeyType;
import io.idempotent.internal.attempt.JoinedCalls;
import io.idempotent.internal.bridge.Bridge;
import io.idempotent.internal.call.RequestAttempt;
import io.idempotent.internal.deployment.BeanMethod;
import io.idempotent.internal.deployment.ReachedCode;
import io.idempotent.internal.operation.Operation;
import io.idempotent.internal.platform.Quarkus;
import io.idempotent.internal.redis.RedissonVersion;
import io.idempotent.internal.settings.Findings;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.state.RequestMode;
import io.idempotent.internal.state.Transaction;
import io.idempotent.internal.tx.ServerTransactions;
import io.idempotent.internal.types.DeclaredTypes;
import io.idempotent.spi.AnswerFormat;
import io.idempotent.spi.Attempts;
import io.idempotent.spi.Beginning;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.HttpSettings;
import io.idempotent.spi.KeyedOperation;
import io.idempotent.spi.KeyedRequest;
import io.idempotent.spi.ServedRequest;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link Bridge}, through which the HTTP module finds the operation of a resource method and begins the
 * attempt of a request.
 */
@ApplicationScoped
public class HttpBridge implements Bridge {
    private final IdempotencyRuntime runtime;
    private final Map<Class<?>, Object> shared = new ConcurrentHashMap<>();
    private final RequestState state;
    private final Queue<Runnable> postponedChecks = new ConcurrentLinkedQueue<>();
    private volatile boolean hasStarted;
    private volatile @Nullable Findings findings;

    /**
     * Finds the calling thread's transaction. It is null until a transactional resource method has received a request.
     * Until then, calls skip a lookup in the request scope, which throws an exception if that scope is not active.
     */
    private volatile @Nullable Supplier<Optional<Transaction>> transactions;

    /** Exists only so that CDI can create a client proxy. */
    protected HttpBridge() {
        this(new IdempotencyRuntime(), new RequestState());
    }

    /**
     * Creates the bean. Only the container calls this constructor.
     *
     * @param runtime the library's runtime
     * @param state the state of the current request
     */
    @Inject
    public HttpBridge(IdempotencyRuntime runtime, RequestState state) {
        this.runtime = runtime;
        this.state = state;
    }

    @Override
    public Optional<KeyedOperation> find(Method method, Class<?> beanClass) {
        Operation idempotent =
                runtime.startedFor(method, beanClass).operations().of(method, beanClass);
        BeanMethod resource = new BeanMethod(method, beanClass);
        return idempotent.outcomes().responseFormat().isPresent()
                ? Optional.of(new KeyedMethod(resource, idempotent, mode(resource, idempotent)))
                : Optional.empty();
    }

    @Override
    public Optional<KeyedOperation> findStoringResults(Method method, Class<?> beanClass) {
        return Optional.of(beanClass)
                .filter(this::isBean)
                .map(type -> runtime.startedFor(method, type).operations().of(method, type))
                .filter(idempotent -> idempotent.outcomes().responseFormat().isEmpty())
                .map(idempotent -> new KeyedMethod(new BeanMethod(method, beanClass), idempotent, RequestMode.JOINED));
    }

    @Override
    public boolean isTransactional(Method method, Class<?> beanClass) {
        return new BeanMethod(method, beanClass).transaction().isTransactional();
    }

    @Override
    public Runnable watchTransaction(Method resourceMethod) {
        // Only names are compared, because JAX-RS and CDI may see different declarations of a generic method.
        return watch(called -> called.getName().equals(resourceMethod.getName()));
    }

    /** Serves the HTTP jar of release 1.2.0, which does not name the resource method. */
    @Override
    public Runnable watchTransaction() {
        return watch(called -> true);
    }

    private Runnable watch(Predicate<Method> isResourceMethod) {
        Supplier<Optional<Transaction>> known = transactions;
        if (known == null) {
            // The library is not started for this, because an application without idempotent calls needs no store.
            known = ServerTransactions.of(runtime.lookup());
            transactions = known;
        }
        RollbackCheck check = new RollbackCheck(
                isResourceMethod, known, new JoinedCalls(runtime.settings().rejectsSuccessAfterRollback()));
        try {
            state.watch(check);
            return check::beforeSuccess;
        } catch (ContextNotActiveException noRequestScope) {
            return Bridge.super.watchTransaction();
        }
    }

    /** Returns the calls of the current request's resource method, unless the calling thread is in another transaction. */
    Optional<JoinedCalls> joinedCalls() {
        return rollbackCheck().flatMap(RollbackCheck::joinedCalls);
    }

    /** Returns empty unless {@link #watchTransaction} has been called for the current request. */
    Optional<RollbackCheck> rollbackCheck() {
        try {
            return transactions != null ? state.rollbackCheck() : Optional.empty();
        } catch (ContextNotActiveException noRequest) {
            return Optional.empty();
        }
    }

    @Override
    public Set<Attempts.Member> usedBy(Class<?> type, Predicate<String> methods) {
        return ReachedCode.from(type, methods);
    }

    @Override
    public Map<Attempts.Member, Set<Attempts.Member>> codeOf(Class<?> type) {
        return ReachedCode.byMethod(type);
    }

    @Override
    public boolean isReplayExact() {
        return runtime.settings().replays().isExact();
    }

    @Override
    public boolean isReplayStrict() {
        return runtime.settings().replays().isStrict();
    }

    @Override
    public boolean recognizesRetries() {
        return runtime.settings().replays().recognizesRetries();
    }

    @Override
    public <T> T shared(Class<T> type, Supplier<T> factory) {
        return type.cast(shared.computeIfAbsent(type, absent -> factory.get()));
    }

    @Override
    public boolean usesRedisson() {
        return runtime.settings().redis().isConfigured() || RedissonVersion.hasClientBean(runtime.lookup());
    }

    @Override
    public boolean allowsAnonymous(String operation) {
        Operation known = runtime.started().operations().byName().get(operation);
        return known != null && known.definition().anonymous() == AnonymousAccess.ALLOW;
    }

    @Override
    public Set<String> repeatableProviders() {
        return runtime.settings().replays().repeatableProviders();
    }

    /** Returns whether the class is a CDI bean. Its superclasses count, too, because the class may be a proxy. */
    private boolean isBean(Class<?> type) {
        return DeclaredTypes.superclasses(type).stream().anyMatch(runtime::isBean);
    }

    private RequestMode mode(BeanMethod resource, Operation idempotent) {
        if (!isBean(resource.beanClass())) {
            return alone(resource.method(), idempotent);
        }
        return resource.isSuspended() || resource.isAsync() ? RequestMode.ASYNC : RequestMode.JOINED;
    }

    /**
     * Returns the mode for a resource that is not a CDI bean, and so has no interceptors. It rejects an operation that
     * needs an interceptor: to read the key from the arguments, or to write the outcome in the method's transaction.
     */
    private static RequestMode alone(Method method, Operation idempotent) {
        if (!idempotent.definition().isForRequests()) {
            throw new Problem(
                            Message.RESOURCE_NOT_INTERCEPTED,
                            Problem.place(method),
                            "the resource is not a CDI bean, so no interceptor reads the key from its arguments; give its"
                                    + " class a scope, such as @RequestScoped")
                    .refusal(idempotent.name());
        }
        if (idempotent.recordsInTransaction()) {
            throw new Problem(
                            Message.RESOURCE_NOT_A_BEAN,
                            Problem.place(method),
                            "the operation is durable, but the resource is not a CDI bean; give its class a scope,"
                                    + " or make the operation " + Durability.VOLATILE
                                    + " if a retry after a crash may repeat its writes")
                    .refusal(idempotent.name());
        }
        return RequestMode.ALONE;
    }

    /**
     * Returns the HTTP settings. They are read without starting the library, because the start may create beans that
     * ask for these settings.
     */
    @Override
    public HttpSettings settings() {
        return runtime.settings().http();
    }

    @Override
    public void whenConfigured(Runnable check) {
        if (hasStarted || !Quarkus.isArc(runtime.lookup().container())) {
            check.run();
        } else {
            postponedChecks.add(check);
        }
    }

    /** Runs the postponed checks just after the library has started, because Quarkus has all config sources by then. */
    void runPostponedChecks(@Observes @Priority(Interceptor.Priority.LIBRARY_BEFORE + 1) Startup event) {
        hasStarted = true;
        postponedChecks.forEach(Runnable::run);
        postponedChecks.clear();
    }

    @Override
    public void warn(Message message, Method method, String text) {
        whenConfigured(() -> findings().warn(new Problem(message, Problem.place(method), text)));
    }

    private Findings findings() {
        Findings known = findings;
        if (known == null) {
            known = new Findings(runtime.settings());
            findings = known;
        }
        return known;
    }

    /** Serves the HTTP jars up to release 1.2.0, which name a message by its number. */
    @Override
    public void warn(String id, Method method, String text) {
        Message.numbered(id)
                .ifPresentOrElse(message -> warn(message, method, text), () -> Bridge.super.warn(id, method, text));
    }

    @Override
    public void warnEveryMinute(Message message, String operation, String text) {
        Objects.requireNonNull(runtime.started().operations().byName().get(operation))
                .warnings()
                .everyMinute(message, text);
    }

    @Override
    public String sender(String operation, Optional<Principal> authenticated) {
        Operation known = runtime.started().operations().byName().get(operation);
        return runtime.callFactory().callers().sender(Optional.ofNullable(known), authenticated);
    }

    @Override
    public boolean isNameless(String operation, Principal authenticated) {
        Operation known = runtime.started().operations().byName().get(operation);
        return runtime.callFactory().callers().isNameless(Optional.ofNullable(known), authenticated);
    }

    @Override
    public void identifyCaller(Supplier<Optional<Principal>> user) {
        try {
            state.identify(user);
        } catch (ContextNotActiveException noRequestScope) {
            // The request's calls cannot find the user then, and are rejected if they need one.
        }
    }

    @Override
    public Bytes secret(String name) {
        return runtime.started().secrets().secret(name);
    }

    @Override
    public List<Class<?>> guardedClasses() {
        return runtime.application().idempotentClasses();
    }

    /** The operation of one resource method, as the HTTP module sees it. */
    private final class KeyedMethod implements KeyedOperation {
        private final BeanMethod resource;
        private final Operation idempotent;
        private final RequestMode mode;

        KeyedMethod(BeanMethod resource, Operation idempotent, RequestMode mode) {
            this.resource = resource;
            this.idempotent = idempotent;
            this.mode = mode;
        }

        @Override
        public String name() {
            return idempotent.name();
        }

        @Override
        public KeyType type() {
            return idempotent.definition().type();
        }

        @Override
        public Set<Integer> replayStatuses() {
            return idempotent.definition().replayStatuses();
        }

        @Override
        public Type resultType() {
            return resource.result();
        }

        @Override
        public void checkThread() {
            CdiLookup.rejectEventLoop(name());
        }

        @Override
        public Beginning begin(KeyedRequest request, AnswerFormat responses) {
            Beginning beginning = runtime.drivers()
                    .http()
                    .begin(
                            runtime.callFactory()
                                    .call(idempotent.withResponseFormat(responses), request)
                                    .with(request.earlier()),
                            mode);
            beginning.pending().ifPresent(pending -> serve(Optional.of((RequestAttempt) pending)));
            return beginning;
        }

        @Override
        public void offer(ServedRequest request) {
            runtime.started().operations().offered(resource.method());
            state.offer(resource.method(), request, runtime.drivers().http().caller(idempotent));
        }

        @Override
        public void pass() {
            serve(Optional.empty());
        }

        @Override
        public void passWithoutKey() {
            runtime.drivers().http().withoutKey(name(), runtime.callFactory().tenant(name()));
            pass();
        }

        private void serve(Optional<RequestAttempt> attempt) {
            state.serve(resource.method(), attempt);
        }
    }
}
