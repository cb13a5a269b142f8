// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;

import static shop.Shop.ran;

/** Results that name their caller or are shared, and a service that takes the request's key. */
@Path("transfers")
@Produces("application/json")
@ApplicationScoped
public class Transfers {
    public record Transfer(String id, int cents) {}

    @ApplicationScoped
    public static class Service {
        @Transactional
        @Idempotent(name = "transfer-service", type = KeyType.HEADER)
        public Transfer transfer(int cents) {
            return ran(new Transfer("T-1", cents));
        }

        @Transactional
        @Idempotent(name = "transfer-bean", key = "#{key}")
        public Transfer book(String key) {
            return ran(new Transfer("T-2", 200));
        }
    }

    @Inject
    Service service;

    @POST
    @Path("service")
    public Transfer throughTheService(@QueryParam("cents") int cents) {
        return service.transfer(cents);
    }

    @POST
    @Path("bean")
    public Transfer throughTheBean(@QueryParam("key") String key) {
        return service.book(key);
    }

    @POST
    @Path("shared")
    @Transactional
    @Idempotent(name = "transfer-shared", key = "#{key}", shared = true)
    public Transfer shared(@QueryParam("key") String key) {
        return ran(new Transfer("T-3", 300));
    }

    @POST
    @Path("guests")
    @Transactional
    @Idempotent(name = "transfer-guests", key = "#{key}", anonymous = AnonymousAccess.ALLOW)
    public Transfer forGuests(@QueryParam("key") String key) {
        return ran(new Transfer("T-4", 400));
    }
}
