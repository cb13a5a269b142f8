// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.io.Serializable;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.AroundTimeout;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;

import io.idempotent.Durability;
import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.internal.cdi.check.BeanMethod;
import io.idempotent.internal.cdi.check.DeploymentChecks;
import io.idempotent.internal.cdi.runtime.Bootstrap;
import io.idempotent.internal.cdi.runtime.CallFactory;
import io.idempotent.internal.protocol.call.AsyncDriver;
import io.idempotent.internal.protocol.call.CallDriver.Caller;
import io.idempotent.internal.protocol.call.CallDriver.Invocation;
import io.idempotent.internal.protocol.call.Drivers;
import io.idempotent.internal.protocol.call.HttpDriver;
import io.idempotent.internal.protocol.call.RequestAttempt;
import io.idempotent.internal.protocol.call.Resumption;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.store.datasource.tenant.TenantCheck;
import io.idempotent.internal.support.platform.CallersLoop;
import io.idempotent.internal.support.platform.EjbContainer;
import io.idempotent.internal.support.platform.Mutiny;
import io.idempotent.internal.support.platform.ReactiveTransactions;
import io.idempotent.internal.support.platform.Unis;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.timer.Schedulers;
import io.idempotent.internal.value.outcome.ResponseResults;
import io.idempotent.spi.ServedRequest;
import org.jspecify.annotations.Nullable;

/**
 * The entry point for calls of idempotent methods. It acquires the key and begins an attempt, or replays or rejects a
 * duplicate. It runs outside {@code @Transactional} (PLATFORM_BEFORE + 200) and MicroProfile Fault Tolerance, so that
 * one attempt covers all retries, and so that it sees how the method's transaction has ended.
 */
@Idempotent
@Interceptor
@Priority(OutsideInterceptor.PRIORITY)
public class OutsideInterceptor implements Serializable {
    private static final long serialVersionUID = 1L;

    static final int PRIORITY = DeploymentChecks.OUTSIDE_PRIORITY;

    private final IdempotencyRuntime runtime;
    private final RequestState state;

    /**
     * Creates the interceptor. Only the container calls this constructor.
     *
     * @param runtime the library's runtime; a client proxy, which is serializable
     * @param state the state of the current request; also a client proxy
     */
    @Inject
    public OutsideInterceptor(IdempotencyRuntime runtime, RequestState state) {
        this.runtime = runtime;
        this.state = state;
    }

    /**
     * Intercepts the timeout methods of EJB timers, which the container calls without {@link AroundInvoke}
     * interceptors.
     */
    @AroundTimeout
    @Nullable
    Object interceptTimeout(InvocationContext invocation) throws Exception {
        return intercept(invocation);
    }

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext invocation) throws Exception {
        if (InvocationState.isUnderWay(invocation)) {
            return invocation.proceed();
        }
        if (BeanMethod.isOfPlatform(invocation.getMethod())) {
            return InvocationState.proceed(this::services, invocation, Optional.empty(), false);
        }
        // ArC intercepts static methods, too. They have no target, and are rejected.
        Object target = invocation.getTarget();
        Method method = invocation.getMethod();
        Class<?> beanClass = target == null ? method.getDeclaringClass() : target.getClass();
        if (runtime.library().ifStarted().isEmpty()
                && CallersLoop.current().isPresent()
                && (Mutiny.returnsUni(method) || method.getReturnType() == CompletionStage.class)) {
            return afterStart(invocation, beanClass);
        }
        Bootstrap library = runtime.library().startedFor(method, beanClass);
        Operation operation = library.operations().of(method, beanClass);
        try {
            return library.boundaries()
                    .<@Nullable Object>runSeparated(
                            operation.warnings(), operation.transaction(), () -> call(library, operation, invocation));
        } catch (IdempotencyException rejection) {
            if (Mutiny.returnsUni(method)) {
                return Unis.failed(rejection);
            }
            if (operation.isAsync()) {
                CompletionStage<?> rejected = CompletableFuture.failedFuture(rejection);
                return rejected;
            }
            throw rejection;
        }
    }

    /**
     * Continues an asynchronous call once the library has started, without blocking the event loop. Quarkus makes such
     * calls, because it starts its scheduler before the library.
     */
    private @Nullable Object afterStart(InvocationContext invocation, Class<?> beanClass) throws Exception {
        Schedulers.rememberCaller(invocation);
        CallersLoop loop = CallersLoop.current().orElseThrow();
        return forCaller(
                invocation,
                none -> intercept(invocation),
                rest -> AsyncDriver.fromEventLoop(loop, () -> {
                    runtime.library().startedFor(invocation.getMethod(), beanClass);
                    return () -> rest.proceed(Optional.empty());
                }));
    }

    private @Nullable Object call(Bootstrap library, Operation operation, InvocationContext invocation)
            throws Exception {
        Drivers drivers = library.drivers();
        Invocation rest = attempt -> InvocationState.proceed(this::services, invocation, attempt, operation.isAsync());
        if (!operation.definition().isForRequests()) {
            return byArguments(library, operation, invocation, rest);
        }
        if (RequestState.isKeylessJavaCall(state, operation, invocation.getMethod(), drivers.innermost())) {
            drivers.http()
                    .withoutKey(
                            operation.name(),
                            library.callFactory().tenantCheck().current());
            return withoutKey(drivers.http(), operation, invocation, false);
        }
        Optional<RequestAttempt> request = RequestState.joinAttempt(state, operation, invocation.getMethod());
        if (request.isEmpty()) {
            return RequestState.isKeyOptional(operation, invocation.getMethod())
                    ? withoutKey(drivers.http(), operation, invocation, true)
                    : rest.proceed(Optional.empty());
        }
        return request.get().respondsLater() && !operation.isAsync()
                ? suspended(drivers.http(), request.get(), invocation)
                : forRequest(invocation, rest, adapted -> drivers.http().run(request.get(), adapted));
    }

    private @Nullable Object withoutKey(
            HttpDriver http, Operation operation, InvocationContext invocation, boolean isRequest) throws Exception {
        return InvocationState.proceedWithoutKey(
                this::services, invocation, http.keyless(operation, caller(operation, invocation), isRequest));
    }

    private InvocationState.Services services() {
        Bootstrap library = runtime.library().started();
        TenantCheck tenantCheck = library.callFactory().tenantCheck();
        return new InvocationState.Services(
                library.drivers(), tenantCheck, () -> runtime.lookup().isInServer());
    }

    private static Caller caller(Operation operation, InvocationContext invocation) {
        return invocation.getTimer() != null
                        || (operation.rules().asksEjbContainer() && EjbContainer.beganTransaction())
                ? Caller.WITHOUT_TRANSACTION
                : Caller.UNKNOWN;
    }

    /**
     * Passes an invocation to the driver that runs the idempotent call. A driver handles only {@code CompletionStage},
     * so {@link #subscribingTo} adapts a method that returns a {@code Uni}.
     */
    @FunctionalInterface
    private interface Driving {
        @Nullable
        Object drive(Invocation invocation) throws Exception;

        default Unis.Start subscribingTo(Invocation rest) {
            return subscribing -> drive(attempt -> subscribing.apply(() -> rest.proceed(attempt)));
        }
    }

    /**
     * Runs the call that serves an HTTP request. If the method returns a {@code Uni}, the call runs once, no matter how
     * often that {@code Uni} is subscribed to, because a request has only one attempt.
     */
    private static @Nullable Object forRequest(InvocationContext invocation, Invocation rest, Driving driving)
            throws Exception {
        return Mutiny.returnsUni(invocation.getMethod())
                ? Unis.eager(driving.subscribingTo(rest))
                : driving.drive(rest);
    }

    /**
     * Runs a call whose attempt is not tied to an HTTP request. If the method returns a {@code Uni}, each subscription
     * to it is a separate idempotent call.
     */
    private static @Nullable Object forCaller(InvocationContext invocation, Invocation rest, Driving driving)
            throws Exception {
        return Mutiny.returnsUni(invocation.getMethod()) ? Unis.lazy(driving.subscribingTo(rest)) : driving.drive(rest);
    }

    private @Nullable Object byArguments(
            Bootstrap library, Operation operation, InvocationContext invocation, Invocation rest) throws Exception {
        Drivers drivers = library.drivers();
        CallFactory callFactory = library.callFactory();
        Optional<RequestState.Offer> offer = library.operations().isOffered(invocation.getMethod())
                ? RequestState.takeOffer(state, invocation.getMethod())
                : Optional.empty();
        boolean storesResponses = operation.outcomes().responseFormat().isPresent();
        // If this call serves an HTTP request and stores its response, the attempt lasts until the response is known.
        // That is impossible with durability = CLAIMED, because a claim ends with its transaction.
        if (storesResponses
                && offer.filter(RequestState.Offer::isOpen).isPresent()
                && operation.definition().durability() != Durability.CLAIMED) {
            ServedRequest request = offer.get().request();
            Call call = callFactory.call(operation.withResponseFormat(request.format()), invocation.getParameters());
            return forRequest(
                    invocation,
                    rest,
                    adapted -> drivers.http().call(call, request, offer.get().caller(), state::begun, adapted));
        }
        Operation rendered = offer.filter(served -> served.isOpen() || storesResponses)
                .map(served -> served.isOpen()
                        ? operation.serving(served.request())
                        : operation.withResponseFormat(
                                new ResponseResults(served.request().format(), Integer.MAX_VALUE)))
                .orElse(operation);
        Call call = scheduled(callFactory.call(rendered, invocation.getParameters()), invocation);
        Caller caller = caller(operation, invocation);
        return drivers.sync().claimsInOwnTransaction(operation)
                ? InvocationState.proceedToClaim(this::services, invocation, call)
                : forCaller(invocation, rest, adapted -> {
                    if (Mutiny.returnsUni(invocation.getMethod())) {
                        // The Uni may be subscribed to under another tenant than the one in the key. Check that now:
                        // the usual check runs just before the method, so a replay would skip it and give the result to
                        // the wrong tenant.
                        callFactory.tenantCheck().requireSame(call);
                    }
                    warnOfReactiveTransaction(operation);
                    return drivers.of(operation).call(call, caller, attempt -> {
                        if (operation.isAsync()) {
                            callFactory.tenantCheck().checkStillSet(call);
                        }
                        return adapted.proceed(attempt);
                    });
                });
    }

    private Call scheduled(Call call, InvocationContext invocation) {
        return call.operation().definition().hasPeriod() ? call.on(Schedulers.of(invocation, runtime.lookup())) : call;
    }

    private static void warnOfReactiveTransaction(Operation operation) {
        if (operation.isAsync() && ReactiveTransactions.isOpen()) {
            operation
                    .warnings()
                    .once(
                            Message.REACTIVE_TRANSACTION,
                            "is called in a reactive transaction, and is recorded as done before that commits. After a"
                                    + " rollback its changes are lost, and a retry does not run. Move @Idempotent to"
                                    + " the method that begins the transaction, and keep the operation's name and key");
        }
    }

    /** Runs a resource method that returns {@code void} and responds through an {@code AsyncResponse} argument. */
    private @Nullable Object suspended(HttpDriver http, RequestAttempt request, InvocationContext invocation)
            throws Exception {
        CompletableFuture<@Nullable Object> given = new CompletableFuture<>();
        CompletableFuture<@Nullable Object> recorded = new CompletableFuture<>();
        invocation.setParameters(request.format().watched(invocation.getParameters(), given, recorded));
        CompletableFuture<@Nullable Object> returned = new CompletableFuture<>();
        CompletionStage<@Nullable Object> response = new Resumption(request, returned, recorded).after(given);
        try {
            http.runSuspended(
                            request,
                            attempt -> InvocationState.proceed(this::services, invocation, attempt, true),
                            response)
                    .whenComplete((value, failure) -> {
                        if (failure == null) {
                            recorded.complete(value);
                        } else {
                            recorded.completeExceptionally(failure);
                        }
                    });
        } finally {
            returned.complete(null);
        }
        return null;
    }
}
