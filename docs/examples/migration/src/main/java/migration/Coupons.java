// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

/** Leaves its SQL statements to the flush at the commit. */
@ApplicationScoped
@Transactional
public class Coupons {
    @PersistenceContext
    EntityManager entities;

    public void issue(String order) {
        entities.persist(new Coupon(order));
    }

    public Coupon use(String order) {
        Coupon coupon = entities.find(Coupon.class, order);
        coupon.use();
        return coupon;
    }
}
