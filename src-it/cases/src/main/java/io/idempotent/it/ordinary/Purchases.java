// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ordinary;

import java.util.Map;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.it.ordinary.ResponseKind.Api;
import io.idempotent.it.ordinary.ResponseKind.Order;

/**
 * Has the same methods for each type of key. Behind each filter, one method returns a {@code Response}, one a result that can be
 * stored, and one a result that cannot.
 */
@Produces("application/json")
public abstract class Purchases {
    static final String KEY = "Idempotency-Key";

    @POST
    @Path("NONE/Response/{kind}")
    public Response noneResponse(@HeaderParam(KEY) String id, @PathParam("kind") ResponseKind kind) {
        return kind.create();
    }

    @POST
    @Path("NONE/Wrapper/GENERIC_WRAPPER")
    public Api<Order> noneWrapper(@HeaderParam(KEY) String id) {
        return new Api<>(0, Order.next());
    }

    @POST
    @Path("NONE/Map/MAP_OF_OBJECTS")
    public Map<String, Object> noneMap(@HeaderParam(KEY) String id) {
        return Map.of("order", Order.next());
    }

    @POST
    @Path("CORS/Response/{kind}")
    @OrdinaryFilters.WithCors
    public Response corsResponse(@HeaderParam(KEY) String id, @PathParam("kind") ResponseKind kind) {
        return kind.create();
    }

    @POST
    @Path("CORS/Wrapper/GENERIC_WRAPPER")
    @OrdinaryFilters.WithCors
    public Api<Order> corsWrapper(@HeaderParam(KEY) String id) {
        return new Api<>(0, Order.next());
    }

    @POST
    @Path("CORS/Map/MAP_OF_OBJECTS")
    @OrdinaryFilters.WithCors
    public Map<String, Object> corsMap(@HeaderParam(KEY) String id) {
        return Map.of("order", Order.next());
    }

    @POST
    @Path("DECLARED_CORS/Response/{kind}")
    @OrdinaryFilters.WithDeclaredCors
    public Response declaredCorsResponse(@HeaderParam(KEY) String id, @PathParam("kind") ResponseKind kind) {
        return kind.create();
    }

    @POST
    @Path("DECLARED_CORS/Wrapper/GENERIC_WRAPPER")
    @OrdinaryFilters.WithDeclaredCors
    public Api<Order> declaredCorsWrapper(@HeaderParam(KEY) String id) {
        return new Api<>(0, Order.next());
    }

    @POST
    @Path("DECLARED_CORS/Map/MAP_OF_OBJECTS")
    @OrdinaryFilters.WithDeclaredCors
    public Map<String, Object> declaredCorsMap(@HeaderParam(KEY) String id) {
        return Map.of("order", Order.next());
    }

    @POST
    @Path("ACCESS_LOG/Response/{kind}")
    @OrdinaryFilters.WithAccessLog
    public Response accessLogResponse(@HeaderParam(KEY) String id, @PathParam("kind") ResponseKind kind) {
        return kind.create();
    }

    @POST
    @Path("ACCESS_LOG/Wrapper/GENERIC_WRAPPER")
    @OrdinaryFilters.WithAccessLog
    public Api<Order> accessLogWrapper(@HeaderParam(KEY) String id) {
        return new Api<>(0, Order.next());
    }

    @POST
    @Path("ACCESS_LOG/Map/MAP_OF_OBJECTS")
    @OrdinaryFilters.WithAccessLog
    public Map<String, Object> accessLogMap(@HeaderParam(KEY) String id) {
        return Map.of("order", Order.next());
    }

    @POST
    @Path("BODY_LOG/Response/{kind}")
    @OrdinaryFilters.WithBodyLog
    public Response bodyLogResponse(@HeaderParam(KEY) String id, @PathParam("kind") ResponseKind kind) {
        return kind.create();
    }

    @POST
    @Path("BODY_LOG/Wrapper/GENERIC_WRAPPER")
    @OrdinaryFilters.WithBodyLog
    public Api<Order> bodyLogWrapper(@HeaderParam(KEY) String id) {
        return new Api<>(0, Order.next());
    }

    @POST
    @Path("BODY_LOG/Map/MAP_OF_OBJECTS")
    @OrdinaryFilters.WithBodyLog
    public Map<String, Object> bodyLogMap(@HeaderParam(KEY) String id) {
        return Map.of("order", Order.next());
    }

    @POST
    @Path("GZIP/Response/{kind}")
    @OrdinaryFilters.WithGzip
    public Response gzipResponse(@HeaderParam(KEY) String id, @PathParam("kind") ResponseKind kind) {
        return kind.create();
    }

    @POST
    @Path("GZIP/Wrapper/GENERIC_WRAPPER")
    @OrdinaryFilters.WithGzip
    public Api<Order> gzipWrapper(@HeaderParam(KEY) String id) {
        return new Api<>(0, Order.next());
    }

    @POST
    @Path("GZIP/Map/MAP_OF_OBJECTS")
    @OrdinaryFilters.WithGzip
    public Map<String, Object> gzipMap(@HeaderParam(KEY) String id) {
        return Map.of("order", Order.next());
    }

    @POST
    @Path("ENVELOPE/Response/{kind}")
    @OrdinaryFilters.WithEnvelope
    public Response envelopeResponse(@HeaderParam(KEY) String id, @PathParam("kind") ResponseKind kind) {
        return kind.create();
    }

    @POST
    @Path("ENVELOPE/Wrapper/GENERIC_WRAPPER")
    @OrdinaryFilters.WithEnvelope
    public Api<Order> envelopeWrapper(@HeaderParam(KEY) String id) {
        return new Api<>(0, Order.next());
    }

    @POST
    @Path("ENVELOPE/Map/MAP_OF_OBJECTS")
    @OrdinaryFilters.WithEnvelope
    public Map<String, Object> envelopeMap(@HeaderParam(KEY) String id) {
        return Map.of("order", Order.next());
    }

    @Path("purchases/HEADER")
    @ApplicationScoped
    @Transactional
    @Idempotent(type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW)
    public static class PurchasesByHeader extends Purchases {}

    @Path("purchases/OPTIONAL_HEADER")
    @ApplicationScoped
    @Transactional
    @Idempotent(type = KeyType.OPTIONAL_HEADER, anonymous = AnonymousAccess.ALLOW)
    public static class PurchasesByOptionalHeader extends Purchases {}

    @Path("purchases/TOKEN")
    @ApplicationScoped
    @Transactional
    @Idempotent(type = KeyType.TOKEN, anonymous = AnonymousAccess.ALLOW)
    public static class PurchasesByToken extends Purchases {}

    @Path("purchases/EXPRESSION")
    @ApplicationScoped
    @Transactional
    @Idempotent(
            key = "#{id}",
            payload = {})
    public static class PurchasesByExpression extends Purchases {}

    @Path("purchases/ALLOWING_EXPRESSION")
    @ApplicationScoped
    @Transactional
    @Idempotent(
            key = "#{id}",
            anonymous = AnonymousAccess.ALLOW,
            payload = {})
    public static class PurchasesByAllowingExpression extends Purchases {}
}
