// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Defines what makes two requests with one idempotency key the same. The same request gets the stored response; another one is
 * rejected with 422. By default the HTTP method, path, query, media type and body are compared, and no header or cookie is.
 *
 * <p>JSON and URL-encoded forms are compared by their values, so the order of fields, their formatting and a byte order
 * mark before JSON do not count.
 *
 * <pre>
 * &#64;POST
 * &#64;Transactional(rollbackOn = Exception.class)
 * &#64;Idempotent(name = "payout", type = KeyType.HEADER)
 * &#64;RequestComparison(headers = "X-Account", ignoredFields = {"sentAt", "card.cryptogram"})
 * public Receipt pay(&#64;HeaderParam("X-Account") String account, Payout payout) { ... }
 * </pre>
 *
 * <p>The annotations of a method, of its class, of their supertypes and of their stereotypes add up. If they disagree about a
 * header or cookie, the one closest to the method decides. Deployment warns of each header or cookie that is injected into an
 * operation and is neither compared nor ignored.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface RequestComparison {
    /**
     * Lists the headers that are compared in addition to the defaults. A missing header differs from an empty one.
     *
     * @return the header names, which are case-insensitive
     */
    String[] headers() default {};

    /**
     * Lists the cookies that are compared in addition to the defaults.
     *
     * @return the cookie names, which are case-sensitive
     */
    String[] cookies() default {};

    /**
     * Lists the headers that the operation reads, but that may change on a retry, for example a trace id or a
     * signature.
     *
     * @return the header names, which are case-insensitive
     */
    String[] ignoredHeaders() default {};

    /**
     * Lists the cookies that the operation reads, but that may change on a retry.
     *
     * @return the cookie names, which are case-sensitive
     */
    String[] ignoredCookies() default {};

    /**
     * Lists the body fields that are not compared, because they may change, appear or disappear on a retry, for example
     * a delivery counter. In JSON, a field is a path of member names from the root, such as {@code card.cryptogram}; a
     * path passes through arrays. In a URL-encoded or multipart form, it is the field's exact name. No field is
     * ignored in a body that is compared by its bytes, for example malformed JSON.
     *
     * @return paths or names
     */
    String[] ignoredFields() default {};
}
