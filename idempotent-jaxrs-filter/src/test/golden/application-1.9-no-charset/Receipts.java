// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.util.ArrayList;
import java.util.List;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import jakarta.xml.bind.annotation.XmlRootElement;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

import static shop.Shop.ran;

/** Endpoints whose commit stores a draft of an XML response. */
@Path("receipts")
@Produces("application/xml")
@ApplicationScoped
public class Receipts {
    @XmlRootElement
    public static class Receipt {
        public String number;
        public List<String> articles = new ArrayList<>();
    }

    @POST
    @Path("entity")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "receipt-entity", type = KeyType.HEADER)
    public Receipt issue() {
        return ran(createReceipt("R-1"));
    }

    @POST
    @Path("response")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "receipt-response", type = KeyType.HEADER)
    public Response issueAsResponse() {
        return ran(Response.status(201).entity(createReceipt("R-2")).build());
    }

    @POST
    @Path("expression")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "receipt-expression", key = "#{key}")
    public Receipt issueByKey(@QueryParam("key") String key) {
        return ran(createReceipt("R-3"));
    }

    private static Receipt createReceipt(String number) {
        Receipt receipt = new Receipt();
        receipt.number = number;
        receipt.articles.addAll(List.of("tea", "cup"));
        return receipt;
    }
}
