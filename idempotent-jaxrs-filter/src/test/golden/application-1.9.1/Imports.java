// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.jaxrs.RequestComparison;

import static shop.Shop.ran;

/** Endpoints that accept any bytes, so that a body of each size and charset leaves a fingerprint. */
@Path("imports")
@Produces("text/plain;charset=UTF-8")
@ApplicationScoped
public class Imports {
    @POST
    @Path("whole")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "import-whole", type = KeyType.HEADER)
    public String compareAllFields(byte[] body) {
        return ran(body.length + " bytes");
    }

    @POST
    @Path("stamped")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "import-stamped", type = KeyType.HEADER)
    @RequestComparison(ignoredFields = "sent")
    public String ignoreTimestamp(byte[] body) {
        return ran(body.length + " bytes");
    }
}
