// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.util.List;
import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.Idempotent;
import io.idempotent.spi.TenantResolver;

import static shop.Shop.ran;

/** Endpoints without a response filter, whose commit stores a draft of the response beside the result. */
@Path("quotes")
@Produces("application/json")
@ApplicationScoped
public class Quotes {
    public record Quote(String id, List<Item> items) {}

    public record Item(String article, int quantity) {}

    public static class Offer {
        private String id;
        private int cents;

        public String getId() {
            return id;
        }

        public void setId(String id) {
            this.id = id;
        }

        public int getCents() {
            return cents;
        }

        public void setCents(int cents) {
            this.cents = cents;
        }

        public boolean isFree() {
            return cents == 0;
        }
    }

    /** Takes the place of {@link Shop.Callers}, which is also a {@code PrincipalResolver}. */
    @ApplicationScoped
    public static class Tenants implements TenantResolver {
        @Override
        public Optional<String> tenant() {
            return new Shop.Callers().tenant();
        }
    }

    @POST
    @Path("record")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "quote-record", key = "#{key}")
    public Quote quote(@QueryParam("key") String key) {
        return ran(new Quote("Q-1", List.of(new Item("tea", 2))));
    }

    @POST
    @Path("getters")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "quote-getters", key = "#{key}")
    public Offer offer(@QueryParam("key") String key) {
        Offer offer = new Offer();
        offer.setId("Q-2");
        offer.setCents(990);
        return ran(offer);
    }
}
