// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.annotation.Priority;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Providers;

import io.idempotent.IdempotencyException;
import io.idempotent.internal.bridge.ResponseLimit;
import io.idempotent.internal.cdi.HttpBridge;
import io.idempotent.jaxrs.internal.caller.StatusLimit;
import io.idempotent.jaxrs.internal.platform.RawResponses;
import io.idempotent.jaxrs.internal.problem.ProblemDocument;
import io.idempotent.jaxrs.internal.problem.Rejections;
import io.idempotent.jaxrs.internal.provider.LeavesEntity;
import io.idempotent.jaxrs.internal.replay.Resource;
import io.idempotent.jaxrs.internal.replay.ResponsePipeline;

/**
 * Enforces the {@link ResponseLimit} of a request whose code has got another caller's result. If the response has a
 * body, or a header from the method or an exception mapper, the rejection takes its place.
 *
 * <p>A method that declares an entity or can reach the raw response gets no such filters. Its call is then rejected at
 * once, before the method can commit or send anything.
 */
final class StatusOnlyFilters {
    private static final String PROPERTY = "io.idempotent.jaxrs.status-limit";

    private final HttpBridge bridge;
    private final Supplier<Optional<Providers>> providers;

    private StatusOnlyFilters(HttpBridge bridge, Supplier<Optional<Providers>> providers) {
        this.bridge = bridge;
        this.providers = providers;
    }

    static void register(
            Resource resource, HttpBridge bridge, Supplier<Optional<Providers>> providers, FeatureContext context) {
        if (canRespondWithStatus(resource) && !context.getConfiguration().isRegistered(BeforeMethod.class)) {
            StatusOnlyFilters filters = new StatusOnlyFilters(bridge, providers);
            context.register(new BeforeMethod());
            context.register(new BeforeFilters(filters));
            context.register(new AfterFilters(filters));
        }
    }

    static ResponseLimit limitOf(ContainerRequestContext request) {
        return request.getProperty(PROPERTY) instanceof ResponseLimit limit ? limit : ResponseLimit.NONE;
    }

    private static boolean canRespondWithStatus(Resource resource) {
        return (!resource.returnsSomething() || resource.mayReturnResponse()) && !mayReachRawResponse(resource);
    }

    private static boolean mayReachRawResponse(Resource resource) {
        try {
            return injectedTypes(resource).anyMatch(RawResponses::isReachedThrough);
        } catch (TypeNotPresentException | LinkageError fieldOfOptionalLibrary) {
            return true;
        }
    }

    private static Stream<Type> injectedTypes(Resource resource) {
        Stream<Parameter> parameters = resource.declarations().flatMap(method -> Stream.of(method.getParameters()));
        Stream<Type> ofParameters = parameters.flatMap(parameter -> parameter.isAnnotationPresent(BeanParam.class)
                ? fieldTypes(parameter.getType())
                : Stream.of(parameter.getParameterizedType()));
        return Stream.concat(ofParameters, fieldTypes(resource.type()));
    }

    private static Stream<Type> fieldTypes(Class<?> type) {
        return Resource.hierarchy(type)
                .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                .map(Field::getGenericType);
    }

    /** The response is changed in place, because a runtime maps no second exception after it has mapped the method's. */
    private void rejectIfLimited(ContainerRequestContext request, ContainerResponseContext response) {
        if (request.getProperty(PROPERTY) instanceof StatusLimit limit) {
            limit.exceed().map(Supplier::get).ifPresent(rejection -> {
                bridge.console().recountReplayAsRejected(rejection.operation());
                replace(response, toResponse(rejection, request));
            });
        }
    }

    private Response toResponse(IdempotencyException rejection, ContainerRequestContext request) {
        return askMapper(rejection)
                .orElseGet(() -> Rejections.of(
                        rejection,
                        bridge.settings()
                                .problemBase()
                                .orElseGet(
                                        () -> request.getUriInfo().getBaseUri().getRawPath() + ProblemDocument.PATH)));
    }

    /** The application may have a mapper of its own for rejections. Not every runtime lets a filter call it. */
    @SuppressWarnings("unchecked") // The mapper is looked up for the class of the exception that it gets.
    private Optional<Response> askMapper(IdempotencyException rejection) {
        try {
            return providers
                    .get()
                    .map(known -> known.getExceptionMapper((Class<IdempotencyException>) rejection.getClass()))
                    .map(mapper -> mapper.toResponse(rejection));
        } catch (RuntimeException unusable) {
            return Optional.empty();
        }
    }

    private static void replace(ContainerResponseContext response, Response rejection) {
        response.getHeaders().clear();
        response.setStatus(rejection.getStatus());
        response.setEntity(rejection.getEntity(), new Annotation[0], rejection.getMediaType());
        rejection.getHeaders().forEach((name, values) -> response.getHeaders().put(name, new ArrayList<>(values)));
    }

    @Priority(ResponsePipeline.INNERMOST - 4)
    private static final class BeforeMethod implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            request.setProperty(PROPERTY, new StatusLimit());
        }
    }

    /** Sees the response as the method or an exception mapper has made it, without the headers of any filter. */
    @Priority(ResponsePipeline.INNERMOST + 2)
    @LeavesEntity
    private record BeforeFilters(StatusOnlyFilters filters) implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (response.hasEntity() || !response.getHeaders().isEmpty()) {
                filters.rejectIfLimited(request, response);
            } else if (limitOf(request).uses() > 0) {
                // This drops a reason phrase of the method's own.
                response.setStatus(response.getStatus());
            }
        }
    }

    /** Sees a body that a filter has added, as that of Jakarta MVC does with the view of a {@code void} method. */
    @Priority(ResponsePipeline.OUTERMOST + 1)
    @LeavesEntity
    private record AfterFilters(StatusOnlyFilters filters) implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (response.hasEntity()) {
                filters.rejectIfLimited(request, response);
            }
        }
    }
}
