// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios;

import java.net.URI;

import jakarta.ejb.ApplicationException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.Idempotent;
import io.idempotent.OnErrorStatus;
import io.idempotent.WhenSucceeded;

/**
 * The business logic of the {@link CheckoutResources}. The resource's transaction adds an effect under the order's key,
 * and each idempotent call adds one under that key with the suffix {@code -item}.
 */
@ApplicationScoped
public class Checkout {
    @Inject
    Effects effects;

    @Inject
    Items items;

    @Inject
    Desk desk;

    /** What a resource method does. */
    public enum Scenario {
        COMMITS,
        /** Each item has a new transaction, and the first item's call returns 502. */
        FIRST_ITEM_GETS_502,
        /** Each item has a new transaction, and the last one rolls back after its call. */
        LAST_ITEM_THROWS,
        THROWS_MAPPED_TO_303,
        THROWS_MAPPED_TO_200,
        /** It catches an exception that has marked its transaction for rollback. */
        SWALLOWS_ROLLBACK,
        /** The caught exception comes from a second call of the same operation. */
        SWALLOWS_FAILED_CALL,
        RETURNS_502,
        IGNORES_502
    }

    /** Runs a request whose body is a scenario, a space, and the order's key. */
    public Response serve(String request) {
        String order = request.substring(request.indexOf(' ') + 1);
        Scenario scenario = Scenario.valueOf(request.substring(0, request.indexOf(' ')));
        effects.add(order);
        return switch (scenario) {
            case COMMITS -> desk.book(order, "good");
            case FIRST_ITEM_GETS_502 ->
                ok(tried(() -> items.save(order, "502")), tried(() -> items.save(order, "good")));
            case LAST_ITEM_THROWS ->
                ok(tried(() -> items.save(order, "good")), tried(() -> items.save(order, "invalid")));
            case THROWS_MAPPED_TO_303, THROWS_MAPPED_TO_200 -> {
                desk.book(order, "good");
                throw new Declined(scenario);
            }
            case SWALLOWS_ROLLBACK -> ok(tried(() -> desk.book(order, "good")), tried(items::fail));
            case SWALLOWS_FAILED_CALL ->
                ok(tried(() -> desk.book(order, "good")), tried(() -> desk.book(order, "throws")));
            case RETURNS_502 -> desk.book(order, "502");
            case IGNORES_502 -> ok("got " + desk.book(order, "502").getStatus());
        };
    }

    private static String tried(Runnable step) {
        try {
            step.run();
            return "saved";
        } catch (RuntimeException handled) {
            return "failed";
        }
    }

    private static Response ok(String... results) {
        return Response.ok(String.join(", ", results), "text/plain").build();
    }

    /** The transactional methods that are not idempotent. */
    @ApplicationScoped
    public static class Items {
        @Inject
        Desk desk;

        @Transactional(Transactional.TxType.REQUIRES_NEW)
        public void save(String order, String item) {
            desk.book(order, item);
            if (item.equals("invalid")) {
                throw new IllegalArgumentException("staged");
            }
        }

        @Transactional
        public void fail() {
            throw new IllegalStateException("staged");
        }
    }

    /** The idempotent service, which joins its caller's transaction. */
    @ApplicationScoped
    public static class Desk {
        @Inject
        Effects effects;

        @Transactional
        @Idempotent(
                name = "checkout",
                key = "#{order}:#{item}",
                onErrorStatus = OnErrorStatus.ROLL_BACK,
                whenSucceeded = WhenSucceeded.REJECT)
        public Response book(String order, String item) {
            effects.add(order + "-item");
            if (item.equals("throws")) {
                throw new IllegalStateException("staged");
            }
            return item.equals("502") ? Response.status(502).build() : ok("saved");
        }
    }

    /** A business failure that rolls back. */
    @ApplicationException(rollback = true)
    public static class Declined extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final Scenario scenario;

        Declined(Scenario scenario) {
            this.scenario = scenario;
        }
    }

    /** Reports the failure with a status below 400, as forms and some APIs do. */
    @Provider
    @ApplicationScoped
    public static class DeclinedMapper implements ExceptionMapper<Declined> {
        @Override
        public Response toResponse(Declined failure) {
            return failure.scenario == Scenario.THROWS_MAPPED_TO_303
                    ? Response.seeOther(URI.create("/cart?error=declined")).build()
                    : ok("declined");
        }
    }
}
