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
 * <p>The comparison ignores percent-encoding, the order of different parameters, compression and a multipart boundary.
 * JSON and URL-encoded forms are compared by their values, so the order of fields at any depth, their formatting and a
 * byte order mark before JSON do not count. The order of an array counts.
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
 * header or cookie, the one closest to the method decides.
 *
 * <p>Deployment fails if the method injects a header or cookie that is neither compared nor ignored. It also fails if
 * the method, or a helper in its class, reads one by a constant name from {@code HttpHeaders} or
 * {@code HttpServletRequest}. The library cannot check a header that you read in any other way, so list that yourself.
 * If a service method takes the key, put this annotation on the resource method that calls it.
 *
 * <h2>Bodies that are compared by their bytes</h2>
 *
 * <p>The retry of some bodies gets 422 unless it is the same byte for byte, including the {@link #ignoredFields}. Let
 * the client send the same bytes again if the JSON or form:
 *
 * <ul>
 *   <li>is malformed, or is not valid in its charset. Without a {@code charset} parameter or a byte order mark, that is
 *       UTF-8.
 *   <li>has a duplicate member name, or 100 levels of nesting.
 *   <li>has 4 million characters in the fields of one object, which is about 35,000 fields, or 16 million in one form
 *       field.
 * </ul>
 *
 * <p>The same holds for a body above 64 KiB, or JSON with a byte order mark, if your own store does not save the second
 * fingerprint of a request.
 *
 * <h2>Changing this annotation</h2>
 *
 * <p>If you add the annotation, existing records are compared as before. But a node that still runs your old code
 * responds with 422 to the retry of a request that a new node has stored, so keep the rollout short. Retries of
 * existing records get 422 if you remove a compared header or cookie, or change a non-empty {@link #ignoredFields}.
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
