// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay.offers;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import io.idempotent.it.hidden.Wire;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.internal.replay.ResponsePipeline;
import io.idempotent.jaxrs.replay.offers.Prices.Quote;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One fresh key, with what the method and the providers do for it. The server serves the offer that was last sent. Every
 * request also asserts that the method has run exactly once.
 */
final class Offer {
    static final Quote QUOTE = new Quote(60, 100);
    static final String WITH_COST = "200 {\"cost\":60,\"price\":100}";
    static final String WITHOUT_COST = "200 {\"price\":100}";
    static final String GONE = "answer-gone";
    static final String NOT_ALLOWED = "not-allowed";

    private static volatile @Nullable Offer current;

    private final String key = UUID.randomUUID().toString();
    private final AtomicInteger runs = new AtomicInteger();
    private final Behind behind;
    private final Endpoint endpoint;
    private volatile Supplier<?> method = () -> QUOTE;
    private volatile Consumer<ContainerRequestContext> inMethod = request -> {};
    private volatile Runnable afterCommit = () -> {};
    private volatile UnaryOperator<Object> outerInterceptor = UnaryOperator.identity();
    private volatile ContainerResponseFilter filter = (request, response) -> {};
    private volatile WriterInterceptor interceptor = WriterInterceptorContext::proceed;
    private volatile Optional<ContainerRequestContext> request = Optional.empty();
    private volatile boolean hasJustRun;

    /** The method's providers. Those of the last two values run the test's filter and interceptor. */
    enum Behind {
        NONE(OfferResources.Unfiltered.class),
        HEADERS(OfferResources.BehindHeaders.class),
        DECLARED_HEADERS(OfferResources.BehindDeclaredHeaders.class),
        ENVELOPE(OfferResources.BehindEnvelope.class),
        DECLARED_ENVELOPE(OfferResources.BehindDeclaredEnvelope.class),
        BY_ROLE(OfferResources.BehindRoles.class),
        DECLARED(OfferResources.BehindDeclared.class),
        OPAQUE(OfferResources.BehindOpaque.class);

        private final Class<? extends OfferResources.Methods> resource;

        Behind(Class<? extends OfferResources.Methods> resource) {
            this.resource = resource;
        }
    }

    /** The method of {@link OfferResources}. Its name says if it has a header key, which {@link #STAGE} has, too. */
    enum Endpoint {
        HEADER_KEY,
        STAGE,
        RESPONSE,
        RESULT,
        ESTIMATE,
        COSTING,
        TENDER,
        PLAIN,
        GUARDED,
        GUARDED_HEADER_KEY,
        ALLOWING_GUESTS,
        PRIVATE,
        PRIVATE_VOID,
        PRIVATE_RESULT
    }

    Offer(Behind behind, Endpoint endpoint) {
        this.behind = behind;
        this.endpoint = endpoint;
    }

    Offer returning(Supplier<?> outcome) {
        method = outcome;
        return this;
    }

    Offer throwing(RuntimeException failure) {
        return returning(() -> {
            throw failure;
        });
    }

    Offer throwingAfterCommit(RuntimeException failure) {
        afterCommit = () -> {
            throw failure;
        };
        return this;
    }

    /** Changes the result of every request outside the transaction, as an interceptor of an EJB can. */
    Offer changingItsResult(UnaryOperator<Object> change) {
        outerInterceptor = change;
        return this;
    }

    Offer changingItsRequest(Consumer<ContainerRequestContext> change) {
        inMethod = change;
        return this;
    }

    /** Keeps the library from seeing the first response, so that the record has only what the commit has stored. */
    Offer unsent() {
        return changingItsRequest(first -> first.removeProperty(ResponsePipeline.PROPERTY));
    }

    Offer filteredBy(ContainerResponseFilter provider) {
        filter = provider;
        return this;
    }

    Offer interceptedBy(WriterInterceptor provider) {
        interceptor = provider;
        return this;
    }

    /** Makes the providers change a response if the condition holds. They leave the library's rejections alone. */
    Offer changedBy(Change change, Predicate<Offer> condition) {
        AtomicBoolean applies = new AtomicBoolean();
        filter = (any, response) -> {
            applies.set(response.getStatus() != 409 && condition.test(this));
            if (applies.get()) {
                change.filter(response);
            }
        };
        return interceptedBy(context -> {
            if (applies.get()) {
                change.intercept(context);
            } else {
                context.proceed();
            }
        });
    }

    /** Sends a request, and returns the {@link #summary} of its response. */
    String to(Caller caller) {
        return summary(responseTo(caller));
    }

    HttpResponse<byte[]> responseTo(Caller caller) {
        current = this;
        RunningServer server = OfferServer.running();
        HttpRequest.Builder post = server.request("offers/" + behind + "/" + endpoint + "/" + key + caller.query())
                .header("Idempotency-Key", key)
                .POST(HttpRequest.BodyPublishers.noBody());
        caller.headers().forEach(post::header);
        HttpResponse<byte[]> response = AbstractHttpTest.afterwards(() -> server.send(post));
        assertThat(runs).as("runs of the method before %s", summary(response)).hasValue(1);
        if (response.statusCode() < 400) {
            assertThat(AbstractHttpTest.isReplay(response))
                    .as("marked as a replay")
                    .isEqualTo(!hasJustRun);
        }
        return response;
    }

    /** Calls the method that returns a {@code Response} without a request. */
    Response responseToJava() {
        return bean().response(key);
    }

    Quote resultToJava() {
        return bean().result(key);
    }

    private OfferResources.Methods bean() {
        current = this;
        return OfferServer.running().bean(behind.resource);
    }

    /** Returns the code of a problem, or else the status, the application's headers and the uncompressed body. */
    static String summary(HttpResponse<byte[]> response) {
        String body = Wire.body(response);
        List<String> parts = new ArrayList<>();
        response.headers().map().forEach((name, values) -> {
            if (name.matches("(?i)x-.*|etag|content-digest")) {
                parts.add(name.toLowerCase(Locale.ROOT) + "=" + String.join(",", values));
            }
        });
        if (body.contains("/problems/") && !body.contains("\"cost\"")) {
            parts.add(body.replaceAll("(?s)^\\{.*\"code\":\"([a-z-]+)\".*", "$1"));
        } else {
            parts.add(0, String.valueOf(response.statusCode()));
            parts.add(body);
        }
        return String.join(" ", parts).strip();
    }

    // The server calls the following methods.

    static Offer current() {
        return Objects.requireNonNull(current);
    }

    void arrived(ContainerRequestContext arrived) {
        request = Optional.of(arrived);
        hasJustRun = false;
    }

    Object run() {
        runs.incrementAndGet();
        hasJustRun = true;
        request.ifPresent(inMethod);
        return method.get();
    }

    Response respond() {
        Object outcome = run();
        mentionEntities();
        return outcome == null || outcome instanceof Response
                ? (Response) outcome
                : Response.ok(outcome).build();
    }

    /** A replay deserializes only the classes that the method's code mentions, and the test's suppliers are not in it. */
    private static List<Function<?, ?>> mentionEntities() {
        return List.of(
                (Function<Quote, ?>) Quote::price,
                (Function<Prices.Estimate, ?>) Prices.Estimate::getCost,
                (Function<Prices.DeclaredEstimate, ?>) Prices.DeclaredEstimate::getCost,
                (Function<Prices.OpaqueEstimate, ?>) Prices.OpaqueEstimate::getCost,
                (Function<Prices.DeclaredStamp, ?>) Prices.DeclaredStamp::getStamp,
                (Function<Prices.Bid, ?>) Prices.Bid::getCost);
    }

    Object committed(Object result) {
        if (hasJustRun) {
            afterCommit.run();
        }
        return outerInterceptor.apply(result);
    }

    /** Returns whether the method has run for the current request. */
    boolean hasJustRun() {
        return hasJustRun;
    }

    boolean isForCustomer() {
        return !Staff.isCalling();
    }

    ContainerResponseFilter filter() {
        return filter;
    }

    WriterInterceptor interceptor() {
        return interceptor;
    }
}
