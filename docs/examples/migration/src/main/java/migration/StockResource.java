// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

/** Changes a cached entity under a lock. */
@Path("stock")
@RequestScoped
@Produces("text/plain")
public class StockResource {
    @Inject
    ArticleLock lock;

    @PersistenceContext
    EntityManager entities;

    @POST
    @Transactional
    public void create(@QueryParam("id") String article) {
        entities.persist(new Stock(article));
    }

    @POST
    @Path("lock")
    public void addUnderLock(@QueryParam("id") String article) {
        lock.run(article, () -> entities.find(Stock.class, article).addOne());
    }

    @POST
    @Path("row-lock")
    @Transactional
    public void addUnderRowLock(@QueryParam("id") String article) {
        entities.find(Stock.class, article, LockModeType.PESSIMISTIC_WRITE).addOne();
    }

    /** Changes the row without this node's cache, as another node does. */
    @POST
    @Path("other-node")
    public void addAsAnotherNode(@QueryParam("id") String article) {
        lock.run(
                article,
                () -> entities.createNativeQuery("UPDATE Stock SET amount = amount + 1 WHERE article = ?")
                        .setParameter(1, article)
                        .executeUpdate());
    }

    @GET
    public String readAmount(@QueryParam("id") String article) {
        return entities.createNativeQuery("SELECT amount FROM Stock WHERE article = ?")
                .setParameter(1, article)
                .getSingleResult()
                .toString();
    }
}
