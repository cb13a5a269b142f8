// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.math.BigDecimal;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * For Alipay's domestic Open Platform. The cross-border API has other fields.
 *
 * <p>A paid trade has the status {@code TRADE_SUCCESS} or {@code TRADE_FINISHED}. Some products send only the second.
 * Others send both, the second when the refund period ends, usually a year later. So both statuses book under one key,
 * whose retention must exceed your refund period.
 *
 * <p>If you already take payments, your earlier trades have no record, and their {@code TRADE_FINISHED} is still to
 * come. For one refund period, skip the trades that are already in your tables, or they are booked again.
 *
 * <p>The method takes the form as its entity, because {@code @FormParam} can be empty after a filter has read the body.
 * In your application, also compare {@code total_amount} with the order's price. If you book refunds, put
 * {@code trade_no} into their key beside the refund's number.
 *
 * @see <a
 *     href="https://global.alipay.com/developer/helpcenter/detail?categoryId=67617&amp;knowId=201602456511&amp;sceneCode=AC_DEV">When
 *     Alipay finishes a trade</a>
 */
@Path("alipay")
@RequestScoped
public class AlipayWebhook {
    private static final Set<String> PAID = Set.of("TRADE_SUCCESS", "TRADE_FINISHED");

    @Inject
    AlipayTrades trades;

    @POST
    @Signed
    @Consumes("application/x-www-form-urlencoded")
    @Produces("text/plain")
    public Response receive(MultivaluedMap<String, String> form) {
        if (PAID.contains(form.getFirst("trade_status"))) {
            trades.book(
                    form.getFirst("trade_no"),
                    form.getFirst("out_trade_no"),
                    new BigDecimal(form.getFirst("total_amount")));
        }
        return Response.ok("success").build();
    }

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Signed {}

    @Signed
    @Provider
    public static class Verifier extends SignatureFilter {
        @Override
        protected boolean isSigned(byte[] body, ContainerRequestContext request) throws GeneralSecurityException {
            byte[] key = Base64.getDecoder().decode(setting("alipay.public-key"));
            Signature rsa = Signature.getInstance("SHA256withRSA");
            rsa.initVerify(KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(key)));
            try {
                Map<String, String> fields = fields(body);
                String signature = Objects.requireNonNullElse(fields.remove("sign"), "");
                fields.remove("sign_type");
                StringJoiner signed = new StringJoiner("&");
                fields.forEach((name, value) -> signed.add(name + "=" + value));
                rsa.update(signed.toString().getBytes(ISO_8859_1));
                // The same key may sign the notifications of other merchants.
                return rsa.verify(Base64.getDecoder().decode(signature))
                        && setting("alipay.app-id").equals(fields.get("app_id"));
            } catch (IllegalArgumentException | SignatureException malformed) {
                return false;
            }
        }

        /** ISO 8859-1 keeps the bytes that were signed, whether they are GBK or UTF-8. */
        private static Map<String, String> fields(byte[] body) {
            Map<String, String> fields = new TreeMap<>();
            for (String field : new String(body, ISO_8859_1).split("&", 0)) {
                String[] parts = field.split("=", 2);
                String value = parts.length == 2 ? URLDecoder.decode(parts[1], ISO_8859_1) : "";
                if (fields.put(URLDecoder.decode(parts[0], ISO_8859_1), value) != null) {
                    throw new IllegalArgumentException("A field is sent twice");
                }
            }
            return fields;
        }
    }
}
