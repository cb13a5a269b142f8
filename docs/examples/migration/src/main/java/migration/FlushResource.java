// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;

import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/**
 * Relies on a flush to report a conflict, and to return a new version.
 *
 * <p>With {@code @Transactional} on the endpoint, JPA can delay the {@code INSERT} until the commit, which comes after
 * the {@code catch}. The caller then gets a 5xx instead of 409, so {@link #cured} flushes inside the {@code try}.
 * Likewise, {@link #versionCured} flushes before it reads the new version. A generated id can need a flush, too.
 * {@code assertSafe} sees neither the wrong status nor the stale value.
 *
 * <p>A failed flush rolls back all of the method's writes, so respond with an error. A method that goes on to a success
 * has the fault that {@link BonusResource} describes. If you catch an {@code SQLException} from plain JDBC, rethrow it
 * or call {@code setRollbackOnly()}.
 */
@Path("flush")
@RequestScoped
@Produces("text/plain")
public class FlushResource {
    @Inject
    OrderService orders;

    @Inject
    Coupons coupons;

    @PersistenceContext
    EntityManager entities;

    @POST
    @Path("before")
    public void before(@QueryParam("order") String order) {
        try {
            coupons.issue(order);
        } catch (Exception conflict) {
            throw new ClientErrorException(409, conflict);
        }
    }

    @POST
    @Path("in-service")
    public void inService(@QueryParam("order") String order) {
        try {
            orders.issueCoupon(order);
        } catch (IdempotencyException rejection) {
            throw rejection;
        } catch (Exception conflict) {
            throw new ClientErrorException(409, conflict);
        }
    }

    @POST
    @Path("harmed")
    @Transactional
    @Idempotent(name = "flush-harmed", type = KeyType.OPTIONAL_HEADER)
    public void harmed(@QueryParam("order") String order) {
        before(order);
    }

    @POST
    @Path("cured")
    @Transactional
    @Idempotent(name = "flush-cured", type = KeyType.OPTIONAL_HEADER)
    public void cured(@QueryParam("order") String order) {
        try {
            coupons.issue(order);
            entities.flush();
        } catch (PersistenceException conflict) {
            throw new ClientErrorException(409, conflict);
        }
    }

    @POST
    @Path("returning")
    @Transactional
    @Idempotent(name = "flush-returning", type = KeyType.OPTIONAL_HEADER)
    public Response returning(@QueryParam("order") String order) {
        try {
            coupons.issue(order);
            entities.flush();
        } catch (PersistenceException conflict) {
            return Response.status(409).build();
        }
        return Response.noContent().build();
    }

    @POST
    @Path("version-before")
    public int versionBefore(@QueryParam("order") String order) {
        return coupons.use(order).version;
    }

    @POST
    @Path("version-in-service")
    public int versionInService(@QueryParam("order") String order) {
        return orders.useCoupon(order).version;
    }

    @POST
    @Path("version-harmed")
    @Transactional
    @Idempotent(name = "flush-version-harmed", type = KeyType.OPTIONAL_HEADER)
    public int versionHarmed(@QueryParam("order") String order) {
        return versionBefore(order);
    }

    @POST
    @Path("version-cured")
    @Transactional
    @Idempotent(name = "flush-version-cured", type = KeyType.OPTIONAL_HEADER)
    public int versionCured(@QueryParam("order") String order) {
        Coupon coupon = coupons.use(order);
        entities.flush();
        return coupon.version;
    }
}
